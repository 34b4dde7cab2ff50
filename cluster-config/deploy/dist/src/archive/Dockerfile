# Builds an extensible image on a full Linux distribution. In the unpacked Linux archive, run: docker build -t akkord .
FROM eclipse-temurin:25-jdk-noble

# LightGBM links to libgomp.
RUN apt-get update \
    && apt-get install -y --no-install-recommends libgomp1 \
    && rm -rf /var/lib/apt/lists/* \
    && groupadd --gid 10001 akkord \
    && useradd --uid 10001 --gid akkord --home-dir /var/lib/akkord --create-home --shell /usr/sbin/nologin akkord

COPY . /opt/akkord
ENV PATH=/opt/akkord/bin:$PATH \
    AKKORD_CACHE=/var/cache/akkord \
    AKKORD_SECRET_FILE=/var/lib/akkord/secret

# The first start fills the cache that speeds up later starts.
RUN AKKORD_SECRET_FILE=/tmp/secret akkord --version && rm -rf /tmp/* /root/.javacpp

USER 10001:10001
WORKDIR /var/lib/akkord
ENTRYPOINT ["akkord"]
CMD ["--help"]
