/**
 * What {@code internal.client} and {@code internal.server} both have to know of a message: how it
 * becomes the structs of {@code cluster.thrift}, and is read from them.
 */
package io.sluice.datanode.internal.message;
