/**
 * The rules by which runs share a backup repository: which objects a run may reuse, and which it
 * may delete (ADR 99 and 116).
 *
 * <p><b>Terms.</b> A <em>run</em> is one process that writes to the repository, and has a rising
 * number. Each <em>object</em> is immutable, and its name contains the number of its run. An
 * <em>index</em> lists the <em>chunks</em> of a backup. The <em>catalog</em> lists the indexes, and
 * is the only thing that changes. <em>Garbage</em> consists of the objects that a stored catalog
 * does not reference and whose run is at most its {@code sweptTo}.
 *
 * <p><b>Invariant.</b> No run deletes an object that a present or future catalog needs. This must
 * hold although the store has no locks, and a request of a paused run can arrive at any later time.
 *
 * <p><b>Why it holds.</b>
 *
 * <ol>
 *   <li>A run claims and commits with a conditional write of the catalog. After a claim, no earlier
 *       run can commit, so the catalogs form one sequence, in which {@code sweptTo} never falls.
 *   <li>A run deletes only garbage ({@code Inventory.garbage}).
 *   <li>A run reuses a chunk only if the catalog references it or its run is above {@code sweptTo}
 *       ({@code Inventory.isReusable}). Such a chunk has never been garbage. Otherwise the run
 *       uploads the content under a name with its own number, which no delayed deletion can have.
 * </ol>
 *
 * <p>A recorded listing saves requests and does not change these rules. It is used only if no run
 * has claimed the repository since, and {@code ListingSample} compares a part of it with the store.
 * {@code OverlappingRunsTest} checks the invariant.
 */
package io.sluice.maintenance.repository.core;
