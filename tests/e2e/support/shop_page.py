"""shop_page.py URL: buys something on the page of a shop with every tier, and checks what the page says."""
import re
import sys

from selenium import webdriver
from selenium.webdriver.common.by import By
from selenium.webdriver.support.wait import WebDriverWait

from chromium import start_chromium

# The page has to show it as text.
NAME = "<b>Zoë</b> & co"
HANDLED = rf"1 × .+ for {re.escape(NAME)}: handled by shop-worker-orders-\S+ after \d+ ms"


def expect(page: webdriver.Chrome, element: str, pattern: str, ask_again: bool = False) -> None:
    def shown(_: object) -> bool:
        found = re.search(pattern, page.find_element(By.ID, element).text) is not None
        if not found and ask_again:
            page.find_element(By.ID, "again").click()
        return found

    WebDriverWait(page, 30).until(shown, f"#{element} does not show {pattern}")


def buy(page: webdriver.Chrome) -> None:
    expect(page, "products", "€")
    page.find_element(By.ID, "name").send_keys(NAME)
    page.find_element(By.CSS_SELECTOR, "#products button").click()
    expect(page, "orders", HANDLED)
    # The session brings the order back, whichever pod answers.
    page.refresh()
    expect(page, "orders", HANDLED)
    for row in (r"Pod\sshop-web-\S+, in z\d", r"Products from\sthe cache", r"Edge\sgave out what it keeps"):
        expect(page, "answered", row, ask_again=True)
    errors = [entry["message"] for entry in page.get_log("browser") if entry["level"] == "SEVERE"]
    assert not errors, errors


if __name__ == "__main__":
    with start_chromium() as browser:
        try:
            browser.get(sys.argv[1])
            buy(browser)
        finally:
            print(browser.find_element(By.TAG_NAME, "body").text)
