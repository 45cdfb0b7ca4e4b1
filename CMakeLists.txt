cmake_minimum_required(VERSION 4.4)
project(scalableapp VERSION 0.9.0 LANGUAGES CXX
        DESCRIPTION "One resource for an application that grows from one server to millions of users")

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "${CMAKE_CXX_COMPILER} is version ${CMAKE_CXX_COMPILER_VERSION}, and the build needs GCC 16 or newer: "
                      "remove ${PROJECT_BINARY_DIR}, and run: PATH=$(tests/setup/toolchain)")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
# No source is a module, and the scan would preprocess each once more.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
option(SCALABLEAPP_FUZZ "Build the libFuzzer targets (needs clang)" OFF)
option(SCALABLEAPP_BATCHES "Compile sources in batches, with precompiled headers (g++ only)" ON)
option(SCALABLEAPP_WERROR "Treat compiler warnings as errors" OFF)
option(BUILD_TESTING "Build the tests" ON)

find_program(CCACHE ccache)
if(CCACHE)
  # Paths relative to the checkout: another checkout of the same commit finds the same objects. What a source includes is read
  # off the compiler's own list: preprocessing each once more took a twentieth of a first build.
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}
      CCACHE_DEPEND=1 CCACHE_NOHASHDIR=1 CCACHE_SLOPPINESS=pch_defines,time_macros ${CCACHE})
endif()

find_package(Threads REQUIRED)
find_package(OpenSSL 3 REQUIRED)
find_package(Boost 1.74 CONFIG REQUIRED)
find_package(spdlog REQUIRED)
find_package(ZLIB REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
find_package(absl CONFIG REQUIRED)
find_package(nlohmann_json 3.11 REQUIRED)
find_package(CLI11 REQUIRED)
find_package(prometheus-cpp CONFIG REQUIRED COMPONENTS core)
find_package(cpprestsdk REQUIRED PATHS /usr/lib/${CMAKE_LIBRARY_ARCHITECTURE}/cmake)
find_package(yaml-cpp REQUIRED)
include(GNUInstallDirs)

add_compile_options(-Wall -Wextra -Wconversion -Wshadow)
# Off in a user's build, where a newer compiler or library may warn about something new.
if(SCALABLEAPP_WERROR)
  add_compile_options(-Werror)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # The compiler's garbage collection costs a tenth of its time, so it starts only at 1.4 GB. tests/setup/compile-jobs relies on that.
  add_compile_options("SHELL:--param ggc-min-expand=40" "SHELL:--param ggc-min-heapsize=1000000")
else()
  set(SCALABLEAPP_BATCHES OFF)
  # By itself clang would take the standard library of Debian's older GCC.
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  add_compile_options(--gcc-install-dir=${gcc_folder})
  add_link_options(--gcc-install-dir=${gcc_folder})
endif()

# Unoptimised objects have many sections, which gold links in half the time.
include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=gold SCALABLEAPP_HAS_GOLD)
if(SCALABLEAPP_HAS_GOLD AND CMAKE_CXX_FLAGS_DEBUG MATCHES "-O0")
  add_link_options($<$<CONFIG:Debug>:-fuse-ld=gold>)
endif()

# Code is resident memory, and -O3 makes more of it than -O2.
string(REPLACE -O3 -O2 CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")

# What no program calls is left out of it, and so is what that would need.
add_compile_options("$<$<CONFIG:Release>:-ffunction-sections;-fdata-sections>")
add_link_options("$<$<CONFIG:Release>:-Wl,--gc-sections>")

# Debug builds parse the slow, common headers once. That hides missing includes, which the preset `unbatched` finds.
#   sa_precompile(<name> <-fPIC|-fPIE> HEADERS <headers> [LINK <libraries>]); then for targets compiled alike:
#   sa_use_precompiled(<target> <name>)
function(sa_precompile name position)
  cmake_parse_arguments(P "" "" "HEADERS;LINK" ${ARGN})
  if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND SCALABLEAPP_BATCHES)
    file(WRITE ${PROJECT_BINARY_DIR}/${name}.in "")
    file(COPY_FILE ${PROJECT_BINARY_DIR}/${name}.in ${PROJECT_BINARY_DIR}/${name}.cpp ONLY_IF_DIFFERENT)
    add_library(${name} OBJECT ${PROJECT_BINARY_DIR}/${name}.cpp)
    set_target_properties(${name} PROPERTIES POSITION_INDEPENDENT_CODE OFF)
    target_compile_options(${name} PRIVATE ${position})
    target_link_libraries(${name} PRIVATE ${P_LINK})
    target_precompile_headers(${name} PRIVATE ${P_HEADERS})
  endif()
endfunction()

function(sa_use_precompiled target name)
  if(TARGET ${name})
    target_precompile_headers(${target} REUSE_FROM ${name})
  endif()
endfunction()

# Compiles up to 40 sources as one unit, so that their common templates are instantiated once. Names in anonymous namespaces must
# therefore be unique within a target. CMake's own UNITY_BUILD would name the sources by absolute paths, and another checkout would
# find none of the objects in ccache. A source with its own options or definitions is compiled alone.
#   sa_batch(<target> [<regular expression>...])
# A source joins the group of the first expression that matches its path, or else the last group. Batches do not span groups, so a
# new file changes only the batches of its own group.
function(sa_batch target)
  if(SCALABLEAPP_BATCHES)
    set_property(TARGET ${target} PROPERTY SA_GROUPS ${ARGN} .)
    target_compile_options(${target} PRIVATE -Wno-subobject-linkage)
    # At the end, when it is known which sources have options of their own.
    cmake_language(EVAL CODE "cmake_language(DEFER DIRECTORY [[${PROJECT_SOURCE_DIR}]] CALL sa_make_batches ${target})")
  endif()
endfunction()

function(sa_make_batches target)
  get_target_property(sources ${target} SOURCES)
  get_target_property(source_dir ${target} SOURCE_DIR)
  get_target_property(binary_dir ${target} BINARY_DIR)
  set(together)
  foreach(source ${sources})
    if(source MATCHES "^[^$]*\\.cpp$")
      cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${source_dir} NORMALIZE)
      get_source_file_property(options ${source} TARGET_DIRECTORY ${target} COMPILE_OPTIONS)
      get_source_file_property(definitions ${source} TARGET_DIRECTORY ${target} COMPILE_DEFINITIONS)
      if(NOT options AND NOT definitions)
        file(RELATIVE_PATH source ${PROJECT_SOURCE_DIR} ${source})
        list(APPEND together ${source})
      endif()
    endif()
  endforeach()
  list(SORT together)
  get_target_property(groups ${target} SA_GROUPS)
  set(index 0)
  foreach(group ${groups})
    math(EXPR index "${index} + 1")
    set(members ${together})
    list(FILTER members INCLUDE REGEX ${group})
    list(FILTER together EXCLUDE REGEX ${group})
    list(TRANSFORM members PREPEND ${PROJECT_SOURCE_DIR}/)
    list(LENGTH members left)
    while(left GREATER 0)
      math(EXPR number "(${left} + 39) / 40")
      math(EXPR size "${left} / ${number}")
      math(EXPR left "${left} - ${size}")
      list(SUBLIST members ${left} ${size} batch)
      sa_add_batch(${target} ${binary_dir}/${target}.batches ${index}-${number}.cpp ${batch})
    endwhile()
  endforeach()
endfunction()

function(sa_add_batch target folder name)
  set(text "")
  foreach(source ${ARGN})
    file(RELATIVE_PATH relative ${folder} ${source})
    string(APPEND text "#include \"${relative}\"\n")
  endforeach()
  file(WRITE ${folder}/new "${text}")
  file(COPY_FILE ${folder}/new ${folder}/${name} ONLY_IF_DIFFERENT)
  set_source_files_properties(${ARGN} TARGET_DIRECTORY ${target} PROPERTIES HEADER_FILE_ONLY ON)
  target_sources(${target} PRIVATE ${folder}/${name})
endfunction()

# Sources that take most of the time of tests are optimised also where nothing else is. Each is compiled alone, not in a batch.
function(sa_optimise)
  if(CMAKE_CXX_FLAGS_DEBUG MATCHES "-O0")
    set_source_files_properties(${ARGN} PROPERTIES COMPILE_OPTIONS -O1 SKIP_PRECOMPILE_HEADERS ON)
  endif()
endfunction()

# Without optimisation, a third of the compile time went into instantiating the same few templates in every source. They are
# instantiated once, in sa_base, and the precompiled headers declare them extern.
set(sa_instances "")
if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND SCALABLEAPP_BATCHES AND CMAKE_CXX_FLAGS_DEBUG MATCHES "-O0")
  set(text "#include <map>\n#include <set>\n#include \"base/json.h\"\n")
  foreach(type "std::basic_string<char>" "std::vector<std::string>" "std::set<std::string>" "std::map<std::string, std::string>"
          "nlohmann::basic_json<base::OrderedMap>" "std::vector<base::Json>" "std::vector<const base::Json*>"
          "std::vector<std::pair<std::string, base::Json>>")
    string(APPEND text "@extern@template class ${type};\n")
  endforeach()
  set(sa_instances ${PROJECT_BINARY_DIR}/layers/base/instances)
  set(extern "")
  file(CONFIGURE OUTPUT ${sa_instances}.cpp CONTENT "${text}" @ONLY)
  set(extern "extern ")
  file(CONFIGURE OUTPUT ${sa_instances}.h CONTENT "${text}" @ONLY)
  set(sa_extern_templates "\"instances.h\"")
endif()

# Each header holds only what its users' layers may include.
set(sa_common_headers <algorithm> <chrono> <format> <functional> <map> <memory> <optional> <set> <string> <vector> "\"base/json.h\"" ${sa_extern_templates})
sa_precompile(sa_precompiled -fPIC LINK sa_base Threads::Threads HEADERS ${sa_common_headers})
sa_precompile(sa_precompiled_plan -fPIC LINK sa_api Threads::Threads HEADERS ${sa_common_headers} "\"plan/tier.h\"")
if(TARGET sa_precompiled_plan)
  target_include_directories(sa_precompiled_plan PRIVATE ${PROJECT_BINARY_DIR}/layers/plan)
endif()
sa_precompile(sa_precompiled_reconcile -fPIC LINK sa_plan sa_kube Threads::Threads
              HEADERS ${sa_common_headers} "\"plan/tier.h\"" "\"kube/client.h\"")

# One library per layer of the design. A layer sees its own headers and those of the layers it names,
# through build/layers/<name>/<name> -> source folder: an include the design forbids does not compile.
#   sa_layer(NAME <layer> DIR <source folder> [DEPENDS <layers>] [LINK <libraries>] [EXCLUDE <files>] [PRECOMPILED <name>]
#            [GROUPS <expressions>])
# GROUPS: see sa_batch.
function(sa_layer)
  cmake_parse_arguments(L "" "NAME;DIR;PRECOMPILED" "DEPENDS;LINK;EXCLUDE;GROUPS" ${ARGN})
  set(view ${PROJECT_BINARY_DIR}/layers/${L_NAME})
  file(MAKE_DIRECTORY ${view})
  file(CREATE_LINK ${PROJECT_SOURCE_DIR}/${L_DIR} ${view}/${L_NAME} SYMBOLIC)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${L_DIR}/*.cpp)
  foreach(file ${L_EXCLUDE})
    list(REMOVE_ITEM sources ${PROJECT_SOURCE_DIR}/${L_DIR}/${file})
  endforeach()
  list(TRANSFORM L_DEPENDS PREPEND sa_)
  if(sources)
    add_library(sa_${L_NAME} STATIC ${sources})
    set(scope PUBLIC)
    target_link_libraries(sa_${L_NAME} PRIVATE ${L_LINK})
    sa_batch(sa_${L_NAME} ${L_GROUPS})
  else()
    add_library(sa_${L_NAME} INTERFACE)
    set(scope INTERFACE)
  endif()
  target_include_directories(sa_${L_NAME} ${scope} ${view})
  target_link_libraries(sa_${L_NAME} ${scope} ${L_DEPENDS} Threads::Threads)
  if(sources AND L_PRECOMPILED)
    sa_use_precompiled(sa_${L_NAME} ${L_PRECOMPILED})
  endif()
endfunction()

#   sa_test(<name> SOURCES <files> LINK <layers or libraries> [LABEL unit|component|e2e] [TOGETHER] [GROUPS <expressions>]
#           [COMPONENT <GoogleTest filter>] [LONG <tests>] [MAY_SKIP <tests>])
# LONG, MAY_SKIP: the tests that get the label long or may-skip (tests/README.md), as Suite.Name, in which * matches any text.
# COMPONENT: the tests that belong to the stage component instead, because they first build a server.
# TOGETHER: one process runs them all, where each would else prepare the same at length.
function(sa_test name)
  cmake_parse_arguments(T "TOGETHER" "LABEL;COMPONENT" "SOURCES;LINK;PROPERTIES;GROUPS;LONG;MAY_SKIP" ${ARGN})
  if(NOT T_LABEL)
    set(T_LABEL unit)
  endif()
  add_executable(${name} ${T_SOURCES})
  if(TARGET sa_test_instantiated)
    target_sources(${name} PRIVATE $<TARGET_OBJECTS:sa_test_instantiated>)
  endif()
  target_link_libraries(${name} PRIVATE ${T_LINK} sa_base GTest::gtest GTest::gmock GTest::gtest_main)
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/tests)
  sa_use_precompiled(${name} sa_precompiled_tests)
  sa_batch(${name} ${T_GROUPS})
  if(T_TOGETHER AND (T_LONG OR T_MAY_SKIP))
    message(FATAL_ERROR "${name} is one test for ctest: label it with sa_label")
  elseif(T_TOGETHER)
    add_test(NAME ${T_LABEL}.${name} COMMAND ${name})
    set_tests_properties(${T_LABEL}.${name} PROPERTIES LABELS ${T_LABEL} ${T_PROPERTIES})
    return()
  endif()
  if(T_COMPONENT)
    set(filter TEST_FILTER -${T_COMPONENT})
    sa_discover_tests(${name} component NO_PRETTY_VALUES TEST_FILTER ${T_COMPONENT} PROPERTIES LABELS component TIMEOUT 900)
  endif()
  # The names alone: values of parameters have addresses in them, other ones in every run.
  sa_discover_tests(${name} ${T_LABEL} NO_PRETTY_VALUES ${filter} PROPERTIES LABELS ${T_LABEL} TIMEOUT 120 ${T_PROPERTIES})
  sa_label_discovered(${name} ${T_LABEL} long ${T_LONG})
  sa_label_discovered(${name} ${T_LABEL} may-skip ${T_MAY_SKIP})
endfunction()

add_subdirectory(operator)
if(sa_instances)
  target_sources(sa_base PRIVATE ${sa_instances}.cpp)
endif()
add_subdirectory(chaos)
add_subdirectory(examples)
# The programs that the demonstration and the tests run.
add_custom_target(programs)
add_dependencies(programs scalableapp-operator kubectl-scalableapp scalableapp-chaos scalableapp-probe scalableapp-ledger)
if(TARGET shop)
  add_dependencies(programs shop)
endif()
if(BUILD_TESTING)
  enable_testing()
  find_package(GTest REQUIRED)
  include(GoogleTest)
  include(tests/programs.cmake)
  include(tests/labels.cmake)
  sa_precompile(sa_precompiled_tests -fPIE LINK sa_base GTest::gtest GTest::gmock Threads::Threads
                HEADERS <gmock/gmock.h> <gtest/gtest.h> "\"base/json.h\"" ${sa_extern_templates})
  add_subdirectory(tests)
endif()
