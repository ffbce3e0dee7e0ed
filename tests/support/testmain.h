/// \file
/// Lets one program contain many Qt Test classes. Each file tst_NAME.cpp defines its class in the
/// namespace das::tst_NAME, so that the files can be compiled as one unit, and registers it:
///
/// \code
/// namespace das::tst_rules {
/// class TestRules : public QObject { ... };
/// const test::Registration<TestRules> registration;
/// }
/// \endcode
///
/// The main() function in testmain.cpp runs the test that its first argument names. It passes the
/// other arguments to Qt Test, as in `model_tests tst_rules rule_ids_are_unique`.
#pragma once

#include "support/timeouts.h"

#include <QCoreApplication>

#include <memory>

namespace das::test {

/// Describes how main() creates a test and the application object that the test needs.
struct TestClass {
    const QMetaObject *metaObject;
    std::unique_ptr<QCoreApplication> (*createApplication)(int &argc, char **argv);
    std::unique_ptr<QObject> (*createTest)();
};

/// Makes `testClass` available to main(). Use Registration instead of calling this function.
void registerTest(const TestClass &testClass);

/// Registers the class `Test` when the program starts. A test of the window passes QApplication as
/// `Application`.
template <typename Test, typename Application = QCoreApplication>
struct Registration {
    Registration()
    {
        registerTest({&Test::staticMetaObject,
                      [](int &argc, char **argv) -> std::unique_ptr<QCoreApplication> {
                          return std::make_unique<Application>(argc, argv);
                      },
                      []() -> std::unique_ptr<QObject> { return std::make_unique<Test>(); }});
    }
};

} // namespace das::test
