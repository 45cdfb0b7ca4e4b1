// A fixture with an S3 server in a separate namespace, so that it outlives the test's namespace.
// Call startStore(), apply kBucketSecrets, and put inBucket() into the spec.
#pragma once

#include <filesystem>
#include <string>

#include "e2e/support/cluster.h"

namespace e2e {

inline constexpr const char* kBucketStore = R"(apiVersion: v1
kind: Pod
metadata: {name: s3, labels: {app: s3}}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: root, emptyDir: {}}, {name: bucket, emptyDir: {}}, {name: attributes, emptyDir: {}}]
  containers:
  - name: s3
    image: versitygw:1
    imagePullPolicy: IfNotPresent
    args: [--port, ":9000", --quiet, posix, --sidecar, /attributes, /buckets]
    env: [{name: ROOT_ACCESS_KEY, value: test-id}, {name: ROOT_SECRET_KEY, value: test-key}]
    volumeMounts: [{name: root, mountPath: /buckets}, {name: bucket, mountPath: /buckets/backups},
                   {name: attributes, mountPath: /attributes}]
---
apiVersion: v1
kind: Service
metadata: {name: s3}
spec: {selector: {app: s3}, ports: [{port: 9000}]}
)";

inline constexpr const char* kBucketSecrets = R"(apiVersion: v1
kind: Secret
metadata: {name: s3-keys}
stringData: {AWS_ACCESS_KEY_ID: test-id, AWS_SECRET_ACCESS_KEY: test-key}
---
apiVersion: v1
kind: Secret
metadata: {name: backup-passphrase}
stringData: {passphrase: kept outside the cluster}
)";

template <class Base>
class WithBucket : public Base {
  protected:
    void TearDown() override {
        Base::cluster(
            {"delete", "namespace", storeNamespace(), "--wait=false", "--ignore-not-found"});
        std::filesystem::remove(file());
        Base::TearDown();
    }

    std::string storeNamespace() const { return this->ns() + "-s3"; }
    std::string file() const { return std::filesystem::temp_directory_path() / this->ns(); }

    // Returns the YAML fields of `database.backup` that point to this server.
    std::string inBucket() const {
        return "encryptionSecretName: backup-passphrase, s3: {endpoint: \"http://s3." +
               storeNamespace() + ".svc:9000\", bucket: backups, secretName: s3-keys}";
    }

    void startStore() const {
        auto server = run({E2E_S3_SERVER, "s3"}, "", 600s);
        ASSERT_TRUE(server.ok()) << server.err;
        auto made =
            run({E2E_MAKE_IMAGE, "--name", "versitygw:1", "--entrypoint", "/usr/bin/versitygw",
                 "--out", file(), server.out.substr(0, server.out.find('\n'))});
        ASSERT_TRUE(made.ok()) << made.err;
        ASSERT_TRUE(Base::power({"load-image", file()}, 120s).ok());
        ASSERT_TRUE(Base::cluster({"create", "namespace", storeNamespace()}).ok());
        ASSERT_TRUE(eventually(30s, "the S3 server is created", [&] {
            return Base::cluster({"-n", storeNamespace(), "apply", "-f", "-"}, kBucketStore).ok();
        }));
    }
};

}  // namespace e2e
