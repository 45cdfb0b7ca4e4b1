// Socket helpers that all transports share. They never block.
#pragma once

namespace kube {

// Enables TCP keep-alive, which detects a dead peer after 35 s of silence, and TCP_NODELAY, so that
// the second write of a request does not wait for an ACK. Call it before or after connect().
void keepAlive(int fd);

// Whether an idle connection is unusable, because the peer closed it or sent unexpected data.
bool isIdleConnectionDead(int fd);

}  // namespace kube
