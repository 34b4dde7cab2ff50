The libraries that come with Akkord, each under its own licence, as its POM names it. The folders beside this file have the
licences and notices that their jars hold.

Akka 2.8.5, Akka HTTP 10.5.3 and Akka Management 1.4.0 name the Business Source License,
by whose terms they have become Apache-2.0.

Some jars hold native builds of other projects:

  openblas                     OpenBLAS, BSD-3-Clause; GCC's libgfortran and libgcc, GPL-3.0 with the GCC Runtime Library
                               Exception; libquadmath, LGPL-2.1 or later
  opencv                       OpenCV, Apache-2.0
  pytorch                      libtorch, BSD-3-Clause; GCC's libgomp, GPL-3.0 with the GCC Runtime Library Exception
  lightgbm4j                   LightGBM, MIT
  leveldbjni-all               LevelDB and Snappy, BSD-3-Clause
  embedded-postgres-binaries   PostgreSQL, PostgreSQL License, with the libraries that it links to
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>

${library.groupId}:${library.artifactId}:${library.version}<#if library.url??>  ${library.url}</#if>
<#list library.licenses as licence>
  ${licence.name!}<#if licence.url??>  ${licence.url}</#if>
</#list>
</#list>
