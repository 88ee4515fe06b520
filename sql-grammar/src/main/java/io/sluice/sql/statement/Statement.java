package io.sluice.sql.statement;

/** One SQL statement, validated as far as that is possible without the schema. Immutable. */
public sealed interface Statement
    permits DatabaseStatement,
        SeriesStatement,
        TtlStatement,
        Insert,
        Select,
        SelectInto,
        DeleteData,
        Explain,
        ClusterStatement,
        ConfigurationStatement,
        SessionStatement,
        JoinStatement,
        ManagementStatement,
        LoadFiles,
        ContinuousQueryStatement,
        PipeSinkStatement,
        PipeStatement,
        QueryStatement,
        QuotaStatement,
        RightsStatement,
        ProblemStatement,
        SenderStatement,
        TaskStatement,
        TemplateStatement,
        UserStatement {}
