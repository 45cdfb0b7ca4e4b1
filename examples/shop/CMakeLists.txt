# The demonstration application: what a ScalableApp runs. It knows nothing of the operator and uses none of its
# layers; only the build is shared.
if(SCALABLEAPP_FUZZ)
  return()  # no fuzzer uses it
endif()
pkg_check_modules(LIBPQ REQUIRED IMPORTED_TARGET GLOBAL libpq)
pkg_check_modules(HIREDIS REQUIRED IMPORTED_TARGET GLOBAL hiredis)
pkg_check_modules(RABBITMQ REQUIRED IMPORTED_TARGET GLOBAL librabbitmq)
pkg_check_modules(SHOP_PICTURES REQUIRED IMPORTED_TARGET GLOBAL libcurl libpng libturbojpeg)
sa_layer(NAME shop DIR examples/shop EXCLUDE main.cpp
         LINK OpenSSL::Crypto Boost::headers CLI11::CLI11 PkgConfig::LIBPQ PkgConfig::HIREDIS PkgConfig::RABBITMQ
              PkgConfig::SHOP_PICTURES)

add_executable(shop main.cpp)
target_link_libraries(shop PRIVATE sa_shop)
set_source_files_properties(options.cpp TARGET_DIRECTORY sa_shop
                            PROPERTIES COMPILE_DEFINITIONS SHOP_VERSION="${PROJECT_VERSION}")
install(TARGETS shop COMPONENT examples)
