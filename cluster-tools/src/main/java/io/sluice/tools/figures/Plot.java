package io.sluice.tools.figures;

import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Draws figures against a size as an SVG image, with one panel for each figure. Both axes are
 * linear and start at zero, so linear growth is a straight line.
 */
public final class Plot {
  private static final int PANEL_WIDTH = 260;
  private static final int PANEL_HEIGHT = 220;
  private static final int LEFT = 55;
  private static final int TOP = 35;
  private static final int WIDTH = 180;
  private static final int HEIGHT = 140;

  private final StringBuilder svg = new StringBuilder();
  private final List<Figures> steps;
  private final String size;

  private Plot(List<Figures> steps, String size) {
    this.steps = steps;
    this.size = size;
  }

  /**
   * Returns the image.
   *
   * @param steps the figures of each size, in ascending order
   * @param size the name of the figure on the horizontal axis
   * @param names the figures to draw; they must need no escaping in XML
   */
  public static String svg(List<Figures> steps, String size, List<String> names) {
    Plot plot = new Plot(steps, size);
    plot.line(
        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif'"
            + " font-size='12'>",
        PANEL_WIDTH * names.size(), PANEL_HEIGHT);
    plot.line("<rect width='100%%' height='100%%' fill='white'/>");
    for (int i = 0; i < names.size(); i++) {
      plot.line("<g transform='translate(%d %d)'>", i * PANEL_WIDTH + LEFT, TOP);
      plot.panel(names.get(i));
      plot.line("</g>");
    }
    plot.line("</svg>");
    return plot.svg.toString();
  }

  private void panel(String name) {
    double right = max(size);
    double top = max(name);
    line("<path d='M0 0V%dH%d' fill='none' stroke='gray'/>", HEIGHT, WIDTH);
    text(WIDTH / 2, -15, "middle", name);
    text(-6, 4, "end", String.format(Locale.ROOT, top < 100 ? "%.3g" : "%,.0f", top));
    text(-6, HEIGHT + 4, "end", "0");
    text(WIDTH, HEIGHT + 16, "end", String.format(Locale.ROOT, "%,.0f", right));
    text(WIDTH / 2, HEIGHT + 32, "middle", size);
    StringJoiner points = new StringJoiner(" ");
    for (Figures step : steps) {
      long x = Math.round(WIDTH * step.get(size) / right);
      long y = Math.round(HEIGHT * (1 - step.get(name) / top));
      points.add(x + "," + y);
      line("<circle cx='%d' cy='%d' r='3' fill='steelblue'/>", x, y);
    }
    line("<polyline points='%s' fill='none' stroke='steelblue' stroke-width='2'/>", points);
  }

  private double max(String name) {
    return steps.stream().mapToDouble(step -> step.get(name)).reduce(Double.MIN_NORMAL, Math::max);
  }

  private void text(int x, int y, String anchor, String text) {
    line("<text x='%d' y='%d' text-anchor='%s'>%s</text>", x, y, anchor, text);
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  private void line(String format, Object... arguments) {
    svg.append(String.format(Locale.ROOT, format, arguments)).append('\n');
  }
}
