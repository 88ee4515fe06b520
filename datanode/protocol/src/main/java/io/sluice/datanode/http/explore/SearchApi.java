package io.sluice.datanode.http.explore;

import static java.util.stream.Collectors.joining;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.Json;
import io.sluice.datanode.http.JsonFields;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.http.Response;
import io.sluice.datanode.http.Route;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds series by words, and lists those together that differ only in their site. */
public final class SearchApi {
  private static final int TEXT_CHARS_MAX = 200;
  private static final int GROUPS_MAX = 100;
  private static final int SITES_MAX = 100;
  private static final int DESCRIPTION_CHARS_MAX = 200;

  private SearchApi() {}

  /** The series that have the same path below their sites. */
  private static final class Group {
    final String suffix;
    final List<Match> matches = new ArrayList<>();
    int rank;
    boolean complete = true;

    Group(String suffix) {
      this.suffix = suffix;
    }
  }

  private record Match(SeriesInfo series, int rank) {}

  /**
   * One group in the answer.
   *
   * @param complete whether every site that has the suffix matches
   * @param sites the nodes of the best matches
   */
  record Found(
      String suffix,
      int rank,
      int count,
      boolean complete,
      List<String> sites,
      String description) {}

  /** Returns the route. */
  public static Route route() {
    return Route.authenticated(HttpMethod.POST, "/api/v1/search", SearchApi::answer);
  }

  private static Response answer(Request request) throws HttpException, StatusException {
    String text = JsonFields.text(Json.parse(request).path("text"), "text");
    if (text.length() > TEXT_CHARS_MAX) {
      throw HttpException.badRequest(
          "A search can have %d characters. Use fewer words.".formatted(TEXT_CHARS_MAX));
    }
    Collection<Group> groups =
        search(new SearchText(text), request.session().schema().findReadableSeries("root.**"));
    List<Found> best =
        groups.stream()
            .sorted(
                Comparator.comparingInt((Group group) -> -group.rank)
                    .thenComparing(group -> group.suffix))
            .limit(GROUPS_MAX)
            .map(SearchApi::found)
            .toList();
    long total = groups.stream().mapToLong(group -> group.matches.size()).sum();
    return Response.json(HttpResponseStatus.OK, Map.of("total", total, "groups", best));
  }

  private static Collection<Group> search(SearchText words, List<SeriesInfo> all) {
    Map<String, Group> groups = new LinkedHashMap<>();
    List<SeriesInfo> others = new ArrayList<>();
    for (SeriesInfo series : all) {
      int rank = words.rank(series);
      if (rank == SearchText.NO_MATCH) {
        others.add(series);
      } else {
        Group group = groups.computeIfAbsent(suffixOf(series), Group::new);
        group.matches.add(new Match(series, rank));
        group.rank = Math.max(group.rank, rank);
      }
    }
    for (SeriesInfo series : others) {
      Group group = groups.get(suffixOf(series));
      if (group != null) {
        group.complete = false;
      }
    }
    return groups.values();
  }

  private static String suffixOf(SeriesInfo series) {
    return series.key().path().substring("root..".length() + siteOf(series).length());
  }

  private static String siteOf(SeriesInfo series) {
    return PathPattern.split(series.device()).get(1);
  }

  private static Found found(Group group) {
    List<SeriesInfo> best =
        group.matches.stream()
            .sorted(Comparator.comparingInt(match -> -match.rank()))
            .limit(SITES_MAX)
            .map(Match::series)
            .toList();
    return new Found(
        group.suffix,
        group.rank,
        group.matches.size(),
        group.complete,
        best.stream().map(SearchApi::siteOf).toList(),
        describe(best.get(0).properties()));
  }

  private static String describe(SeriesProperties properties) {
    String alias = properties.alias() == null ? null : PathPattern.nameOf(properties.alias());
    String text =
        Stream.concat(
                Stream.ofNullable(alias),
                Stream.of(properties.attributes(), properties.tags())
                    .flatMap(pairs -> pairs.values().stream()))
            .collect(joining(" · "));
    return text.length() <= DESCRIPTION_CHARS_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(DESCRIPTION_CHARS_MAX + 1, -1)) + "…";
  }
}
