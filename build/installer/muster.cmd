@rem Runs the Muster command line. Muster.exe is a GUI program, which gets no console if an output is redirected.
@setlocal
@for %%F in (muster.cmd) do @if not defined MUSTER_COMMAND if not "%%~$PATH:F"=="" set MUSTER_COMMAND=muster
@if not defined MUSTER_COMMAND set MUSTER_COMMAND="%~f0"
@"%~dp0node.exe" "%~dp0..\app.asar.unpacked\dist\node\muster.js" %*
