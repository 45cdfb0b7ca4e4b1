# What the examples' Dockerfiles expect of the official python, node and ruby images, from Debian 13's packages.
FROM localhost/debootstrap-trixie AS base
RUN apt-get update -qq && apt-get install -qq --no-install-recommends ca-certificates >/dev/null
ENV LANG=C.UTF-8 SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt

FROM base AS django
RUN apt-get install -qq --no-install-recommends python3-pip python-is-python3 >/dev/null
ENV PIP_BREAK_SYSTEM_PACKAGES=1

FROM base AS node
RUN apt-get install -qq --no-install-recommends npm >/dev/null && useradd --uid 1000 --create-home node
ENV NODE_EXTRA_CA_CERTS=$SSL_CERT_FILE

# With Debian's gems and a frozen lock file for them, `bundle install` needs no gem server.
FROM base AS rails
RUN apt-get install -qq --no-install-recommends puma ruby ruby-activerecord ruby-bcrypt ruby-bundler ruby-pg ruby-railties ruby-sidekiq \
    tzdata >/dev/null
COPY Gemfile /app/
RUN cd /app && bundle lock --local && mkdir -p vendor/cache
ENV BUNDLE_FROZEN=true
