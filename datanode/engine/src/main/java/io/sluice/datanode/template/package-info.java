/**
 * Schema templates: the series that all devices of one kind have.
 *
 * <p>Nouns: a {@link io.sluice.datanode.template.DeviceTemplate}, the {@link
 * io.sluice.datanode.template.TemplateIndex} that finds the template of a device, and {@link
 * io.sluice.datanode.template.TemplateDevices}, which creates the series.
 *
 * <p>A device uses the template of its path once it has series: these are ordinary series, so that
 * queries, pipes and files need not know templates. Before a write creates the first one, the
 * device gets all series of its template. A new measurement is added to the template, and to every
 * device that uses it.
 *
 * <p>Invariant: where a template is set, series are created only through it, and removed only by
 * DEACTIVATE or with their database.
 */
package io.sluice.datanode.template;
