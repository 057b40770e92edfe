# Faultline with everything installed and built. Build and start it with
#
#	docker build -t faultline . && docker run -p 8888:8888 -v faultline:/home/student/work faultline
#
# and open the address that it prints. The course is written into the volume, and
# a newer image leaves alone there what you have changed. The same image starts
# under JupyterHub, Binder and Codespaces.
FROM golang:1.27-bookworm AS go
FROM python:3.15-slim-bookworm

COPY --from=go /usr/local/go /usr/local/go
RUN apt-get update \
 && apt-get install -y --no-install-recommends git gcc libc6-dev \
 && rm -rf /var/lib/apt/lists/*

# Nothing that is built lies in the home: a hub puts the reader's own there.
# The links are for a hub's terminals, login shells, which have Debian's PATH.
RUN useradd --create-home --uid 1000 --shell /bin/bash student \
 && install -d -o student -g student /opt/faultline /home/student/work \
 && install -d -m 0777 /opt/go \
 && ln -s /usr/local/go/bin/go /opt/faultline/.faultline/bin/faultline /usr/local/bin/
USER student
WORKDIR /opt/faultline
ENV HOME=/home/student \
    GOPATH=/opt/go \
    GOCACHE=/opt/go/cache \
    GOTOOLCHAIN=local \
    PATH=/opt/faultline/.faultline/bin:/opt/faultline/.faultline/venv/bin:/usr/local/go/bin:/usr/local/bin:/usr/bin:/bin

# A dev container runs under the user ID of its host, and must be able to add to Go's caches.
# Every step that writes to them therefore begins with umask 0. A later chmod would copy
# them into another layer.
#
# The dependencies change less often than the rest, so they get a layer of their own.
COPY --chown=student:student go.mod go.sum ./
RUN umask 0 && go mod download

COPY --chown=student:student . .
ARG JUPYTERHUB=6.3.0
RUN umask 0 && go run ./pkg/lab --setup-only \
 && pip install --no-cache-dir --no-compile "jupyterhub==$JUPYTERHUB" \
 && python -m compileall -q .faultline/venv \
 && ln -s /opt/faultline/pkg/lab/jupyter/server/jupyterhub-singleuser .faultline/bin/

WORKDIR /home/student/work
RUN umask 0 && faultline lab --setup-only
COPY pkg/internal/source/notices/NOTICES.txt /usr/share/doc/faultline/
EXPOSE 8888
CMD ["faultline", "lab", "--no-browser", "--ip", "0.0.0.0", "--port", "8888"]
