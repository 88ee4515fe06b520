/**
 * The rules by which runs share a repository: which objects a run may reuse, and which it may
 * delete (ADR 99).
 */
package io.sluice.maintenance.repository.core;
