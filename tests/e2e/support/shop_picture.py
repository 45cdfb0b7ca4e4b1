"""shop_picture.py URL: adds a picture on the page of a shop with a bucket, and checks that the page shows its thumbnail."""
import sys
import tempfile
from pathlib import Path

from selenium import webdriver
from selenium.webdriver.common.by import By
from selenium.webdriver.support.wait import WebDriverWait

from chromium import start_chromium
from shop_page import expect


def expect_thumbnail(page: webdriver.Chrome) -> None:
    # The width is 0 until the browser has loaded and decoded the file.
    WebDriverWait(page, 60).until(
        lambda _: page.execute_script("return document.querySelector('#product-3 img')?.naturalWidth") == 240,
        "the cup has no thumbnail")


def upload(page: webdriver.Chrome, file: Path) -> None:
    expect(page, "products", "Add a picture")
    page.find_element(By.CSS_SELECTOR, "#product-3 input:enabled").send_keys(str(file))


def add_picture(page: webdriver.Chrome, folder: Path) -> None:
    expect(page, "products", "material: stoneware")
    (folder / "cup.png").write_bytes(page.get_screenshot_as_png())
    upload(page, folder / "cup.png")
    expect_thumbnail(page)

    page.refresh()
    expect_thumbnail(page)
    (folder / "text.png").write_text("not a picture")
    upload(page, folder / "text.png")
    expect(page, "problem", "not a JPEG or PNG")
    expect_thumbnail(page)
    errors = [entry["message"] for entry in page.get_log("browser") if entry["level"] == "SEVERE"]
    assert not errors, errors


if __name__ == "__main__":
    with start_chromium() as browser, tempfile.TemporaryDirectory() as files:
        try:
            browser.get(sys.argv[1])
            add_picture(browser, Path(files))
        finally:
            print(browser.find_element(By.TAG_NAME, "body").text)
