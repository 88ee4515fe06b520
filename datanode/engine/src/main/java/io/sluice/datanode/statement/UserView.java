package io.sluice.datanode.statement;

import io.sluice.datanode.query.Queries;
import io.sluice.datanode.query.into.IntoQueries;
import io.sluice.datanode.statement.schema.DatabaseStatements;
import io.sluice.datanode.statement.schema.SchemaStatements;
import io.sluice.datanode.statement.schema.TtlStatements;
import io.sluice.datanode.template.TemplateStatements;
import io.sluice.datanode.write.PointWriter;

/**
 * The services that access data for one statement or call, after its user was authorized. Series
 * and databases that the user may not see are invisible. Thread-safe.
 */
public record UserView(
    PointWriter writer,
    Queries queries,
    IntoQueries copies,
    SchemaStatements schema,
    TemplateStatements templates,
    DatabaseStatements databases,
    TtlStatements ttls) {}
