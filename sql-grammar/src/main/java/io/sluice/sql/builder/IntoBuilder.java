package io.sluice.sql.builder;

import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import io.sluice.sql.statement.Slice;
import java.util.ArrayList;
import java.util.List;

/** The INTO of a SELECT from its tree; refuses what its text alone shows to be impossible. */
final class IntoBuilder {
  /** The rest of the source's device, or its measurement. */
  private static final String SAME = "::";

  private IntoBuilder() {}

  static SelectInto into(Select query, SqlGrammar.IntoClauseContext clause) {
    if (query.last()) {
      throw ParseRefusal.semantic("SELECT INTO: LAST is not supported");
    }
    if (!query.series().equals(new Slice(0, 0))) {
      throw ParseRefusal.semantic("SELECT INTO: SLIMIT and SOFFSET are not supported");
    }
    if (!query.groupBy().tags().isEmpty()) {
      throw ParseRefusal.semantic("SELECT INTO: GROUP BY TAGS is not supported");
    }
    return new SelectInto(query, clause.intoTarget().stream().map(IntoBuilder::target).toList());
  }

  private static SelectInto.Target target(SqlGrammar.IntoTargetContext target) {
    List<String> measurements = new ArrayList<>();
    for (SqlGrammar.IdentifierContext identifier : target.identifier()) {
      if (InsertRows.isTime(identifier)) {
        throw ParseRefusal.semantic("SELECT INTO: time cannot be a target measurement");
      }
      measurements.add(Words.node(identifier));
    }
    return new SelectInto.Target(
        device(target.suffixPath()), target.ALIGNED() != null, List.copyOf(measurements));
  }

  private static List<String> device(SqlGrammar.SuffixPathContext path) {
    for (SqlGrammar.NodeContext node : path.node()) {
      if (node.GLOB() != null || node.STAR() != null || node.STARS() != null) {
        throw ParseRefusal.semantic(
            ParseRefusal.textOf(path) + " is not a legal path here: it has a wildcard");
      }
    }
    List<String> nodes = Words.suffix(path);
    String first = nodes.get(0);
    if (!first.equals("root") && !first.equals(SAME) && !first.equals("${0}")) {
      throw ParseRefusal.semantic(
          "SELECT INTO: " + ParseRefusal.textOf(path) + " must start with root or ::");
    }
    int same = nodes.indexOf(SAME);
    if (same >= 0 && same < nodes.size() - 1) {
      throw ParseRefusal.semantic(
          "SELECT INTO: :: can only be the last node of " + ParseRefusal.textOf(path));
    }
    return nodes;
  }
}
