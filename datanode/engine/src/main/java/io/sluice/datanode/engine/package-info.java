/**
 * The composition root of the engine module. {@link io.sluice.datanode.engine.Engine} connects the
 * writer, the templates, the authorization and the statements, and creates the two entry points to
 * them: client sessions and runs of continuous queries. No other package of the module imports it.
 */
package io.sluice.datanode.engine;
