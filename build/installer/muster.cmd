@rem Runs the Muster command line with the desktop app's runtime.
@"%~dp0..\..\Muster.exe" --disable-gpu --log-level=3 -- %*
