import type { Scenario } from '../../engine/scenario/scenario.ts'
import { useNotices } from '../../store/notices.ts'
import { openLesson } from '../../store/player/steppingMode.ts'
import { openScenario } from './openScenario.ts'

/** Opens a scenario from a file, after migrating actions saved by an earlier release. Returns whether it was opened. */
export async function openStoredScenario(written: Scenario, isCurrent: () => boolean): Promise<boolean> {
  // If the migration cannot be loaded, the file still opens, and its skipped actions are reported.
  const { scenario = written, lines = [] } = (await migrate(written).catch(() => undefined)) ?? {}
  if (!isCurrent() || (await openScenario(scenario, { builtIn: undefined })) === undefined) return false
  void openLesson()
  if (lines.length > 0 && isCurrent()) {
    const title = 'This file was converted from an earlier version of Clusterscope'
    useNotices.getState().show({ kind: 'info', clearsOnNavigation: true, title, lines })
  }
  return true
}

async function migrate(written: Scenario): Promise<{ scenario: Scenario; lines: string[] } | undefined> {
  if (written.actions.every(({ at_step }) => at_step === undefined)) return undefined
  const { migrateFirstReleaseBranch, formatMigratedAction } = await import('../../protocols/migrateBranch.ts')
  const { scenario, migrated } = await migrateFirstReleaseBranch(written)
  return { scenario, lines: migrated.map(formatMigratedAction) }
}
