#include "e2e/servers/writer.h"

#include <algorithm>
#include <sstream>

namespace e2e {

std::string DatabaseTest::shop(const std::string& more) {
    return "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\nmetadata: {name: shop}\n"
           "spec:\n  web: {image: \"" +
           shopImage() + "\", replicas: 1}\n" + more;
}

std::string DatabaseTest::withDatabase(const std::string& more) {
    return shop("  database: {storage: {sizeGiB: 1}" +
                (more.empty() ? std::string(", resources: {requests: {cpu: 50m, memory: 64Mi}, "
                                            "limits: {memory: 512Mi}}")
                              : ", " + more) +
                "}\n");
}

void DatabaseTest::startWriter(const std::string& secret) const {
    apply(R"yaml(apiVersion: v1
kind: Pod
metadata: {name: writer, labels: {scalableapp.dev/app: shop}}
spec:
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: writer
    image: postgres:17
    imagePullPolicy: IfNotPresent
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: )yaml" +
          secret + R"yaml(, key: uri}}}]
    command:
    - sh
    - -c
    - |
      ask() { timeout 5 psql "$DATABASE_URL" -Atqc "$1" 2>/dev/null; }
      until ask 'create table if not exists written (number int primary key)'; do sleep 0.2; done
      number=0
      while :; do
        number=$((number + 1))
        ask "insert into written values ($number)" && echo "$number $(date +%s%3N)"
        sleep 0.1
      done
)yaml");
}

DatabaseTest::Acknowledged DatabaseTest::acknowledged(int after) const {
    Acknowledged out;
    std::istringstream lines(kubectl({"logs", "writer"}).out);
    int64_t before = 0;
    int64_t now = 0;
    for (int number = 0; lines >> number >> now; before = now) {
        if (number > after) {
            out.numbers.insert(number);
            out.longestGapMs = std::max(out.longestGapMs, before == 0 ? 0 : now - before);
        }
    }
    return out;
}

std::set<int> DatabaseTest::stored() const {
    std::set<int> out;
    std::istringstream lines(ask(primary(), "select number from written"));
    for (int number = 0; lines >> number;) {
        out.insert(number);
    }
    return out;
}

size_t DatabaseTest::missing(const std::set<int>& from, const std::set<int>& of) {
    return static_cast<size_t>(
        std::count_if(of.begin(), of.end(), [&](int one) { return !from.contains(one); }));
}

std::string DatabaseTest::primary() const {
    return field("scalableapp", "shop", "/status/database/primary");
}

std::string DatabaseTest::ask(const std::string& pod, const std::string& sql) const {
    return kubectl({"exec", pod, "-c", "postgres", "--", "psql", "-d", "app", "-Atc", sql}).out;
}

}  // namespace e2e
