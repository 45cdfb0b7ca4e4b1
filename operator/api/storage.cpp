#include "api/storage.h"

namespace api {

void readStorageFields(Fields& from, Storage& out) {
    from.integer("sizeGiB", out.sizeGiB, 1, 65536,
                 "Size of the PVC, in GiB. Can be increased if the StorageClass allows expansion, "
                 "but never decreased.");
    from.text("storageClassName", out.storageClassName, {.most = 253, .emptyByDefault = true},
              "StorageClass of the PVC. Defaults to the cluster's default class. Cannot be "
              "changed.");
}

}  // namespace api
