"""screenshots.py PLUGIN NAMESPACE CLUSTER FOLDER [--at-rest]: see tests/e2e/screenshots."""
import contextlib
import subprocess
import sys
import threading
import time
import urllib.request

from selenium import webdriver
from selenium.webdriver.common.by import By

from chromium import start_chromium
from live_page import expect, primary_of, served

plugin, namespace, cluster, folder, *options = sys.argv[1:]


def kubectl(*arguments: str) -> str:
    return subprocess.check_output(["kubectl", "-n", namespace, *arguments], text=True)


def visit(address: str) -> None:
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    while True:
        order = f"product=1&quantity=1&name=Visitor&key=order-{time.time_ns()}".encode()
        for path, body in (*[("/products", None), ("/static/shop.css", None), ("/visit", None)] * 4, ("/orders", order)):
            with contextlib.suppress(OSError):
                direct.open(f"http://{address}{path}", body, timeout=2).close()
            time.sleep(0.1)


def save(page: webdriver.Chrome, name: str, width: int = 1360, height: int = 760) -> None:
    page.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False})
    page.execute_cdp_cmd("Emulation.setScrollbarsHidden", {"hidden": True})
    page.save_screenshot(f"{folder}/{name}.png")


def take_pictures(page: webdriver.Chrome) -> None:
    expect(page, "[data-key='row:queue']", "waiting in orders.*CPU/pod")
    time.sleep(20)  # until the CPU figures are those of the load
    save(page, "page-at-rest")
    if "--at-rest" in options:
        return

    node = kubectl("get", "pod", primary_of(page), "-o", "jsonpath={.spec.nodeName}")
    subprocess.run([cluster, "node", "off", node], check=True)
    try:
        page.find_element(By.CSS_SELECTOR, "[data-key='row:database']").click()
        expect(page, "#notes", "PrimaryPromoted")
        save(page, "page-failover")
    finally:
        subprocess.run([cluster, "node", "on", node], check=True)
    page.find_element(By.CLASS_NAME, "close").click()
    expect(page, "#verdict", "✓ Ready", 400)

    subprocess.run([cluster, "zone", "off", "z2"], check=True)
    expect(page, "#verdict", "Zone z2 is down")
    expect(page, "#verdict", "Not ready")
    time.sleep(8)  # until the rates are those of the outage
    save(page, "page-zone-outage", height=860)


# Services cannot be reached from the control plane's network, so each edge pod gets a visitor.
for edge in kubectl("get", "pods", "-l", "scalableapp.dev/tier=cdn", "-o",
                    "jsonpath={range .items[*]}{.status.podIP}:{.spec.containers[0].ports[0].containerPort} {end}").split():
    threading.Thread(target=visit, args=[edge], daemon=True).start()
with start_chromium() as browser, served(plugin, namespace) as url:
    browser.get(url)
    take_pictures(browser)
