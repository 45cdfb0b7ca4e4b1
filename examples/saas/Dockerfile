ARG BASE=python:3.15-slim
FROM ${BASE}
RUN useradd --uid 1000 --create-home app
WORKDIR /app
COPY requirements.txt .
RUN pip install --no-cache-dir -r requirements.txt
COPY . .
USER app
CMD ["gunicorn", "saas.wsgi", "--bind", "0.0.0.0:8000", "--threads", "8"]
