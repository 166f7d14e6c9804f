import type { LegendEntry } from '../labs/lab.ts'
import { GlossaryDialog } from './GlossaryDialog.tsx'
import { HelpDialog } from './HelpDialog.tsx'
import { QrDialog } from './QrDialog.tsx'
import { RenameDialog } from './RenameDialog.tsx'
import { AboutRunDialog } from './RunDialog.tsx'

/**
 * These dialogs share one lazily loaded chunk, which keeps them out of the initial bundle. Each renders only while it
 * is open.
 */
export function CommonDialogs({ signs }: { signs: readonly LegendEntry[] }) {
  return (
    <>
      <HelpDialog signs={signs} />
      <GlossaryDialog />
      <AboutRunDialog />
      <QrDialog />
      <RenameDialog />
    </>
  )
}
