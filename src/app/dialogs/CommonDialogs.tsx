import type { LegendEntry } from '../../labs/lab.ts'
import { AboutRunDialog } from './AboutRunDialog.tsx'
import { GlossaryDialog } from './GlossaryDialog.tsx'
import { HelpDialog } from './HelpDialog.tsx'
import { QrDialog } from './QrDialog.tsx'
import { RenameDialog } from './RenameDialog.tsx'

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
