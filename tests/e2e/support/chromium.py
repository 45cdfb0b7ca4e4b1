"""A headless Chromium that makes no connections of its own."""
import os
import shutil
import sys

from selenium import webdriver
from selenium.webdriver.chrome.service import Service


def start_chromium() -> webdriver.Chrome:
    driver = shutil.which("chromedriver") or sys.exit("chromedriver is missing: tests/setup/install browser")
    options = webdriver.ChromeOptions()
    options.ignore_local_proxy_environment_variables()
    for flag in ("headless", "disable-gpu", "disable-dev-shm-usage", "no-proxy-server", "disable-background-networking",
                 "disable-component-update", "disable-sync"):
        options.add_argument(f"--{flag}")
    if os.geteuid() == 0:
        options.add_argument("--no-sandbox")  # Chromium does not start as root otherwise.
    return webdriver.Chrome(service=Service(driver), options=options)
