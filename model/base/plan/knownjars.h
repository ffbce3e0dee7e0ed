#pragma once

/// \file
/// Lists the jars that DAS Setup can download, and says where it keeps them. A plan file has only
/// the name of such a jar, so that it works on every computer.

#include "base/plan/databasetypes.h"

#include <array>

namespace das {

/// WSO2's OSGi bundle that contains SVNKit and its dependencies.
inline constexpr JarDownloadInfo kSvnKitBundleJar{
    "svnkit-all-1.8.7.wso2v1.jar"_L1,
    {},
    {},
    "https://product-dist.wso2.com/tools/svnkit-all-1.8.7.wso2v1.jar"_L1};
/// The Maven artifacts that together can replace WSO2's SVNKit bundle.
inline constexpr std::array kSvnKitMavenJars{
    JarDownloadInfo{"svnkit-1.8.9.jar"_L1,
                    "org.tmatesoft.svnkit:svnkit:1.8.9"_L1,
                    "2149b9ca91ecac53b130de15c537cc9480b35d6663fab17a77d1273c5738b35b"_L1,
                    {}},
    JarDownloadInfo{"svnkit-javahl16-1.8.9.jar"_L1,
                    "org.tmatesoft.svnkit:svnkit-javahl16:1.8.9"_L1,
                    "df6303593c364f2dc830e0942d5b80bce8d21bc3bae62dd6a0fdb2af83784d6b"_L1,
                    {}},
    JarDownloadInfo{"sqljet-1.1.10.jar"_L1,
                    "org.tmatesoft.sqljet:sqljet:1.1.10"_L1,
                    "df7463424e3560f5e8c8003e1816c0a6ea6e84673921ca5af05b90b0892b3c97"_L1,
                    {}},
    JarDownloadInfo{"sequence-library-1.0.3.jar"_L1,
                    "de.regnis.q.sequence:sequence-library:1.0.3"_L1,
                    "cb876d3b370b227ed9852a5a874427dce24a0df3e2f7409a11edfbcc5c4243a8"_L1,
                    {}},
    JarDownloadInfo{"antlr-runtime-3.4.jar"_L1,
                    "org.antlr:antlr-runtime:3.4"_L1,
                    "5b7cf53b7b30b034023f58030c8147c433f2bee0fe7dec8fae6bebf3708c5a63"_L1,
                    {}}};
inline constexpr JarDownloadInfo kTrileadSshJar{
    "trilead-ssh2-1.0.0-build215.jar"_L1, "com.trilead:trilead-ssh2:1.0.0-build215"_L1,
    "b87252c3ff5c52c2e4582d95fd2e97089c0e489aee06790226a822fbf56de9a7"_L1,
    "https://svnkit.com/download.php"_L1};

/// Returns all JDBC drivers and SVN client libraries that can be downloaded with Maven.
const QList<JarDownloadInfo> &downloadableJars();

/// Returns the one of downloadableJars() whose name is `path`, or nullptr.
const JarDownloadInfo *downloadNamed(const QString &path);

/// Returns the folder in which the wizard and the command line store downloaded jars.
QString jarDownloadFolder();

/// Returns true if `path` stands for a jar that DAS Setup downloads, and that the user has
/// therefore not chosen: if it is such a jar's name alone, or lies in the download folder of any
/// user.
bool isDownloadedJar(const QString &path);

} // namespace das
