; Provides the muster command. WindowsApps is on the user's PATH by default, so PATH is not edited.
; The location is passed through the registry because cmd.exe would misread a non-ASCII path inside a batch file.
!include WinMessages.nsh
!define MUSTER_LAUNCHER "$PROFILE\AppData\Local\Microsoft\WindowsApps\muster.cmd"

!macro customInstall
  WriteRegStr HKCU "Environment" "MUSTER_INSTALL_DIR" "$INSTDIR"
  SendMessage ${HWND_BROADCAST} ${WM_SETTINGCHANGE} 0 "STR:Environment" /TIMEOUT=1000
  CreateDirectory "$PROFILE\AppData\Local\Microsoft\WindowsApps"
  Push $0
  FileOpen $0 "${MUSTER_LAUNCHER}" w
  FileWrite $0 '@"%MUSTER_INSTALL_DIR%\resources\bin\muster.cmd" %*$\r$\n'
  FileClose $0
  Pop $0
!macroend

!macro customUnInstall
  Delete "${MUSTER_LAUNCHER}"
  DeleteRegValue HKCU "Environment" "MUSTER_INSTALL_DIR"
!macroend
