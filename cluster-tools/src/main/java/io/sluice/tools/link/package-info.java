/**
 * {@code bench --link}: measures how fast a pipe drains a backlog over a poor link, compared with
 * one plain TCP connection over an identical link.
 *
 * <p>A {@link io.sluice.tools.link.LinkProfile} describes a link. A {@link
 * io.sluice.tools.link.ShapingProxy} imposes it on loopback connections, with one {@link
 * io.sluice.tools.link.Bottleneck} for each direction. This needs no privileges. Because the proxy
 * terminates TCP, it models the delay and the cost of retransmissions, but no congestion control.
 */
package io.sluice.tools.link;
