// The timeline as SVG: three panels over one axis, seconds from the fault.
#include <algorithm>
#include <array>
#include <cmath>
#include <format>
#include <map>

#include "base/clock.h"
#include "chaos/report/report.h"

namespace chaos::report {
namespace {

constexpr double kLeft = 64;
constexpr double kMargin = 24;
constexpr double kTop = 74;
constexpr double kPanel = 120;
constexpr double kBetween = 42;
// Of zones; those of the latencies (in the page's style) and of errors are others.
constexpr std::array kColours{"#2563eb", "#ca8a04", "#16a34a", "#7c3aed", "#64748b", "#ea580c"};

std::string number(double value) {
    return std::format("{:.1f}", value);
}

// 1, 2 or 5 times a power of ten, about a fifth of the range.
double niceStep(double range) {
    double rough = std::max(range, 1e-9) / 5;
    double power = std::pow(10, std::floor(std::log10(rough)));
    for (double factor : {1.0, 2.0, 5.0}) {
        if (factor * power >= rough) {
            return factor * power;
        }
    }
    return 10 * power;
}

class Picture {
  public:
    Picture(const run::Status& status, double width)
        : status_(status),
          series_(status.series.value_or(run::Columns())),
          width_(width),
          right_(width - kMargin) {}

    std::string draw() {
        step_ = static_cast<double>(series_.stepSeconds);
        if (!series_.startedAt || series_.sent.empty() || step_ <= 0) {
            return "";
        }
        zero_ = status_.intentAt.value_or(*series_.startedAt);
        from_ = moment(*series_.startedAt);
        to_ = from_ + step_ * static_cast<double>(series_.sent.size());
        band();
        load();
        latency();
        pods();
        axis();
        marks();
        auto height = number(panelTop(3) + 6);
        return "<svg viewBox=\"0 0 " + number(width_) + " " + height +
               "\" role=\"img\" aria-label=\"Load, errors, latency and ready pods over time\" "
               "xmlns=\"http://www.w3.org/2000/svg\" font-family=\"inherit\" font-size=\"12\">\n" +
               out_ + "</svg>\n";
    }

  private:
    static double panelTop(int panel) { return kTop + panel * (kPanel + kBetween); }
    double x(double seconds) const {
        return kLeft + (seconds - from_) / (to_ - from_) * (right_ - kLeft);
    }
    double moment(base::WallTime at) const { return base::secondsBetween(zero_, at); }

    static std::vector<double> seriesOf(const std::vector<int64_t>& column) {
        return {column.begin(), column.end()};
    }

    // Returns the seconds from the fault to the last death of a target, or -1 if none died.
    double lastDeath() const {
        double last = -1;
        for (const auto& evidence : status_.evidence) {
            last = evidence.deadAt ? std::max(last, moment(*evidence.deadAt)) : last;
        }
        return last;
    }

    void line(double x1, double y1, double x2, double y2, const std::string& style) {
        out_ += "<line x1=\"" + number(x1) + "\" y1=\"" + number(y1) + "\" x2=\"" + number(x2) +
                "\" y2=\"" + number(y2) + "\" " + style + "/>\n";
    }
    void words(double at, double y, const std::string& text, const std::string& style) {
        out_ += "<text x=\"" + number(at) + "\" y=\"" + number(y) + "\" " + style + ">" +
                escaped(text) + "</text>\n";
    }
    void path(const std::string& points, const std::string& style) {
        if (!points.empty()) {
            out_ += "<path d=\"" + points + "\" " + style + "/>\n";
        }
    }

    void frame(int panel, const std::string& title, double top, bool logarithmic) {
        words(kLeft, panelTop(panel) - 8, title, "class=\"title\"");
        auto grid = "class=\"grid\"";
        if (!logarithmic) {
            double step = std::max(niceStep(top), top <= 8 ? 1.0 : 0.0);
            for (double value = 0; value <= top + 1e-9; value += step) {
                double y = level(panel, value, top);
                line(kLeft, y, right_, y, grid);
                words(kLeft - 8, y + 4, number(value).substr(0, number(value).find('.')),
                      "class=\"tick\" text-anchor=\"end\"");
            }
        }
    }
    static double level(int panel, double value, double top) {
        return panelTop(panel) + kPanel - value / std::max(top, 1e-9) * kPanel;
    }

    // The time in which the fault was in force.
    void band() {
        auto end = status_.revertedAt;
        double first = 0;
        double last = lastDeath();
        for (const auto& effect : status_.effects) {
            end = effect.revertedAt ? effect.revertedAt : end;
        }
        if (end && !status_.effects.empty()) {
            last = std::max(last, moment(*end));
        }
        last = std::min(std::max(last, first + 0.3), to_);
        out_ += "<rect x=\"" + number(x(first)) + "\" y=\"" + number(kTop - 4) + "\" width=\"" +
                number(x(last) - x(first)) + "\" height=\"" +
                number(panelTop(2) + kPanel - kTop + 4) + "\" class=\"fault\"/>\n";
    }

    void load() {
        auto sent = seriesOf(series_.sent);
        auto failed = seriesOf(series_.failed);
        double top = 1;
        for (double one : sent) {
            top = std::max(top, one / step_);
        }
        top *= 1.08;
        frame(0, "requests per second, failed in red", top, false);
        double width = std::max(0.8, x(from_ + step_) - x(from_) - 0.4);
        for (size_t i = 0; i < sent.size(); ++i) {
            double at = x(from_ + step_ * static_cast<double>(i));
            double all = sent[i] / step_;
            double bad = i < failed.size() ? failed[i] / step_ : 0;
            if (all < 0) {
                rect(at, panelTop(0), width, kPanel, "class=\"blind\"");
                continue;
            }
            rect(at, level(0, all, top), width, panelTop(0) + kPanel - level(0, all, top),
                 "class=\"good\"");
            if (bad > 0) {
                double height = std::max(2.0, panelTop(0) + kPanel - level(0, bad, top));
                rect(at, panelTop(0) + kPanel - height, width, height, "class=\"bad\"");
            }
        }
    }

    void rect(double at, double y, double width, double height, const std::string& style) {
        out_ += "<rect x=\"" + number(at) + "\" y=\"" + number(y) + "\" width=\"" + number(width) +
                "\" height=\"" + number(height) + "\" " + style + "/>\n";
    }

    // Logarithmic from 0.1 ms: a median and a 99th percentile seldom fit on another axis.
    static double latencyLevel(double microseconds, double decades) {
        double over = std::log10(std::max(microseconds, 100.0) / 100.0);
        return panelTop(1) + kPanel - std::min(over / decades, 1.0) * kPanel;
    }

    void latency() {
        auto p50 = seriesOf(series_.p50Microseconds);
        auto p99 = seriesOf(series_.p99Microseconds);
        double most = 100'000;
        for (double one : p99) {
            most = std::max(most, one);
        }
        double decades = std::ceil(std::log10(most / 100.0));
        frame(1, "latency of successful requests", 0, true);
        legend(1, 162, "median", "class=\"p50\"");
        legend(1, 240, "99 % below", "class=\"p99\"");
        for (double decade = 0; decade <= decades; ++decade) {
            double value = 100 * std::pow(10, decade);
            double y = latencyLevel(value, decades);
            line(kLeft, y, right_, y, "class=\"grid\"");
            words(kLeft - 8, y + 4,
                  value < 1000
                      ? "0.1 ms"
                      : (value < 1e6 ? number(value / 1000) : number(value / 1e6))
                                .substr(
                                    0, number(value < 1e6 ? value / 1000 : value / 1e6).find('.')) +
                            (value < 1e6 ? " ms" : " s"),
                  "class=\"tick\" text-anchor=\"end\"");
        }
        curve(p50, decades, "class=\"p50\"");
        curve(p99, decades, "class=\"p99\"");
    }

    void curve(const std::vector<double>& values, double decades, const std::string& style) {
        std::string points;
        bool pen = false;
        for (size_t i = 0; i < values.size(); ++i) {
            double value = values[i];
            // No good answer in this second: nothing to draw.
            if (value <= 0) {
                pen = false;
                continue;
            }
            double at = x(from_ + step_ * (static_cast<double>(i) + 0.5));
            points += (pen ? "L" : "M") + number(at) + " " + number(latencyLevel(value, decades));
            pen = true;
        }
        path(points, style);
    }

    void pods() {
        std::map<std::string, std::vector<std::pair<double, double>>> zones;
        double top = 1;
        for (const auto& change : status_.readiness) {
            const auto ready = static_cast<double>(change.ready);
            zones[change.zone].emplace_back(moment(change.time), ready);
            top = std::max(top, ready);
        }
        // A pod that was not placed yet is in no zone, and never ready there.
        std::erase_if(zones, [&](const auto& one) {
            return one.first.empty() && zones.size() > 1 &&
                   std::all_of(one.second.begin(), one.second.end(),
                               [](const auto& change) { return change.second == 0; });
        });
        top += 0.5;
        frame(2, zones.size() > 1 ? "ready pods by zone" : "ready pods", top, false);
        size_t index = 0;
        double place = zones.size() > 1 ? 145 : 90;
        for (const auto& [zone, changes] : zones) {
            const auto* colour = kColours[index % kColours.size()];
            // A hair apart, so that zones with as many pods can be told apart.
            double shift = static_cast<double>(index) * 2.2;
            double y = level(2, changes[0].second, top) - shift;
            std::string points = "M" + number(x(from_)) + " " + number(y);
            for (const auto& [at, ready] : changes) {
                points += "H" + number(x(std::clamp(at, from_, to_)));
                y = level(2, ready, top) - shift;
                points += "V" + number(y);
            }
            points += "H" + number(x(to_));
            path(points, std::string("fill=\"none\" stroke-width=\"2\" stroke=\"") + colour + "\"");
            auto name = zone.empty() ? "no zone" : zone;
            legend(2, place, name, std::string("stroke-width=\"2\" stroke=\"") + colour + "\"");
            place += 36 + 7 * static_cast<double>(name.size());
            ++index;
        }
    }

    // A piece of a line and its name, beside the title of a panel.
    void legend(int panel, double place, const std::string& name, const std::string& style) {
        double y = panelTop(panel) - 12;
        line(kLeft + place, y, kLeft + place + 16, y, style);
        words(kLeft + place + 20, y + 4, name, "class=\"tick\"");
    }

    void axis() {
        double y = panelTop(2) + kPanel;
        double step = niceStep(to_ - from_);
        for (double at = std::ceil(from_ / step) * step; at <= to_; at += step) {
            line(x(at), y, x(at), y + 5, "class=\"axis\"");
            auto text = number(std::round(at * 10) / 10 + 0.0);  // no "-0"
            words(x(at), y + 19, text.substr(0, text.find('.')) + " s",
                  "class=\"tick\" text-anchor=\"middle\"");
        }
        line(kLeft, y, right_, y, "class=\"axis\"");
    }

    void mark(const std::optional<base::WallTime>& at, const std::string& label, int row) {
        if (at) {
            markAt(moment(*at), label, row);
        }
    }

    void markAt(double at, const std::string& label, int row) {
        if (at < from_ || at > to_) {
            return;
        }
        double y = 14 + row * 15;
        // Not through the titles between the panels.
        for (int panel = 0; panel < 3; ++panel) {
            line(x(at), panelTop(panel), x(at), panelTop(panel) + kPanel, "class=\"mark\"");
        }
        bool right = x(at) > right_ - 150;
        words(x(at) + (right ? -4 : 4), y, label,
              std::string("class=\"marked\" text-anchor=\"") + (right ? "end" : "start") + "\"");
    }

    void marks() {
        markAt(0, "fault", 0);
        if (const double death = lastDeath(); death >= 0) {
            markAt(death, "last pod stopped", 1);
        }
        if (!status_.effects.empty()) {
            mark(status_.revertedAt, "reverted", 0);
        }
        mark(status_.wholeAt, "recovered", 2);
    }

    const run::Status& status_;
    run::Columns series_;
    double width_;
    double right_;
    base::WallTime zero_;
    double step_ = 1;
    double from_ = 0;
    double to_ = 1;
    std::string out_;
};

}  // namespace

std::string timelinePicture(const run::Status& status, double width) {
    return Picture(status, width).draw();
}

}  // namespace chaos::report
