#include "shop/pictures/thumbnail.h"

#include <gtest/gtest.h>

#include "examples/pictures.h"

namespace {

using test::asJpeg;
using test::asPng;
using test::twoColours;

// "240x120 rb": the size of the thumbnail, and the colours at its left and right; or the problem.
std::string outcomeOf(const std::string& file) {
    const auto thumbnail = shop::thumbnailOf(file);
    if (thumbnail.jpeg.empty()) {
        return thumbnail.problem;
    }
    const auto pixels = test::fromJpeg(thumbnail.jpeg);
    return std::to_string(pixels.width) + "x" + std::to_string(pixels.height) + " " +
           pixels.colourAt(0, 0) + pixels.colourAt(pixels.width - 1, pixels.height - 1);
}

TEST(Thumbnail, KeepsProportionsAndColours) {
    EXPECT_EQ(outcomeOf(asPng(twoColours(600, 300))), "240x120 rb");
    EXPECT_EQ(outcomeOf(asJpeg(twoColours(300, 600))), "120x240 rb");
    EXPECT_EQ(outcomeOf(asJpeg(twoColours(2401, 1201))), "240x120 rb");
    EXPECT_EQ(outcomeOf(asPng(twoColours(5000, 1))), "240x1 rb");
}

TEST(Thumbnail, ASmallPictureIsNotEnlarged) {
    EXPECT_EQ(outcomeOf(asPng(twoColours(32, 20))), "32x20 rb");
}

TEST(Thumbnail, TransparentPartsAreWhite) {
    EXPECT_EQ(outcomeOf(asPng(twoColours(32, 20, 0))), "32x20 ww");
}

TEST(Thumbnail, TooManyPixelsAreRefused) {
    const auto pixels = twoColours(4000, 3251);
    for (const auto& file : {asPng(pixels), asJpeg(pixels)}) {
        EXPECT_EQ(outcomeOf(file), "The picture has more than 13 million pixels.");
    }
}

TEST(Thumbnail, OtherAndTruncatedFilesAreRefused) {
    const auto png = asPng(twoColours(600, 300));
    const auto jpeg = asJpeg(twoColours(600, 300));
    for (const auto& file : {std::string(), std::string("<svg/>"), png.substr(0, png.size() / 2),
                             jpeg.substr(0, jpeg.size() / 2)}) {
        EXPECT_EQ(outcomeOf(file), "The file is not a JPEG or PNG picture, or it is damaged.");
    }
}

}  // namespace
