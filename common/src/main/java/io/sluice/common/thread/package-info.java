/**
 * The threads and timers of a node. {@link io.sluice.common.thread.NodeRuntime} owns the timer and
 * the worker threads, a component submits its work through a {@link io.sluice.common.thread.Lane},
 * and code that polls or retries waits with a {@link io.sluice.common.thread.Backoff}.
 */
package io.sluice.common.thread;
