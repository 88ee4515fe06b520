/** The state of a continuous query, which ConfigNodes store and DataNodes advance. */
package io.sluice.common.continuous;
