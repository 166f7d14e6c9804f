import { type ComponentType, createElement } from 'react'
import type { LegendEntry } from '../../labs/lab.ts'
import { AboutRunDialog } from './AboutRunDialog.tsx'
import { type DialogName, useDialogs } from './dialogStore.ts'
import { GlossaryDialog } from './GlossaryDialog.tsx'
import { HelpDialog } from './HelpDialog.tsx'
import { QrDialog } from './QrDialog.tsx'
import { RenameDialog } from './RenameDialog.tsx'
import { AddToLectureDialog, EmbedDialog } from './ShareScopeDialogs.tsx'

const DIALOGS: Partial<Record<DialogName, ComponentType<{ legend: readonly LegendEntry[] }>>> = {
  help: HelpDialog,
  glossary: GlossaryDialog,
  run: AboutRunDialog,
  qr: QrDialog,
  rename: RenameDialog,
  embed: EmbedDialog,
  'add-to-lecture': AddToLectureDialog,
}

/** Shows the open dialog. These dialogs share one lazily loaded chunk, which keeps them out of the initial bundle. */
export function CommonDialogs({ legend }: { legend: readonly LegendEntry[] }) {
  const open = useDialogs((dialogs) => dialogs.open)
  const dialog = open && DIALOGS[open]
  return dialog && createElement(dialog, { legend })
}
