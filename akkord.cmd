@echo off
rem Akkord's command line on Windows, of a checkout and of an installation. It starts Java with the options in AKKORD_JAVA_OPTS.
rem In a checkout it builds on first use and after changes.
setlocal DisableDelayedExpansion
set "AKKORD_LAUNCHER=%~f0"
set "root=%~dp0."
set "action=%~1"
set "jars=%root%\..\lib"
if exist "%root%\pom.xml" set "jars=%root%\runtime\tools\launcher\target"

set "java=java.exe"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"
if not exist "%root%\pom.xml" if exist "%root%\..\runtime\" set "java=%root%\..\runtime\bin\java.exe"

rem It answers, without starting a JVM: openjdk full version "25.0.3+9-LTS"
set "version="
for /f "tokens=2,4" %%a in ('call "%java%" -fullversion 2^>^&1') do if "%%a"=="full" set "version=%%~b"
if not defined version goto no_java
for /f "delims=.+-" %%a in ("%version%") do set "major=%%a"
if %major% lss 25 goto old_java

:prepare
if not exist "%jars%\classpath.txt" goto build
set "options="
for /f "usebackq delims=" %%o in (`call "%java%" -Xshare:auto -cp "%jars%\*" io.akkord.cluster.launcher.WindowsOptions "%root%" "%TEMP%\." "%action%"`) do set "options=%%o"
if not defined options exit /b 8
if "%options%"=="build" goto build
"%java%" "@%TEMP%\%options%" %AKKORD_JAVA_OPTS% io.akkord.cluster.cli.Main %*
exit /b %errorlevel%

:build
if not exist "%root%\pom.xml" goto no_jars
if defined AKKORD_NO_BUILD goto no_jars
echo akkord: building, as this is the first use or a source has changed; this takes about two minutes 1>&2
call mvn -B -q -ntp -Dquick -f "%root%\pom.xml" package 1>&2
if errorlevel 1 goto no_build
echo built>"%jars%\akkord.stamp"
set "AKKORD_NO_BUILD=1"
goto prepare

:no_build
echo akkord: the build failed, see above. It needs Maven 3.10 or later on the PATH. Try: mvn -Dquick package 1>&2
exit /b 1

:no_jars
echo akkord: the jars are missing. Install Akkord again, or in a checkout unset AKKORD_NO_BUILD 1>&2
exit /b 8

:no_java
echo akkord: "%java%" does not start. Install a JDK of version 25 or later, or set JAVA_HOME 1>&2
exit /b 8

:old_java
echo akkord: "%java%" is Java %version%, but Akkord needs 25 or later. Set JAVA_HOME 1>&2
exit /b 8
