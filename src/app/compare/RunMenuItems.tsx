import { DropdownMenu } from 'radix-ui'
import { useStore } from 'zustand'
import { listOfferedScenarios } from '../../labs/offeredScenarios.ts'
import { mainSession } from '../../store/session/session.ts'
import { snapshotsInUndoHistory } from '../../store/session/undoHistory.ts'
import menu from '../../ui/menus/ContextMenu.module.css'
import { BranchMenuItems } from '../../ui/timeline/controls/BranchMenuItems.tsx'
import { AppMenuItem } from '../shell/AppMenu.tsx'
import { formatLinkToRunStart } from './compareUrlState.ts'
import type { LoadedComparedRun } from './useLoadedComparedRun.ts'

interface CompareRunMenuItemsProps {
  side: LoadedComparedRun
  other: LoadedComparedRun
  onChoose(path: string | undefined): void
}

/** Menu items that replace one of the two compared runs with a branch, an earlier edit or a built-in scenario. */
export function RunChoiceMenuItems({ side, other, onChoose }: CompareRunMenuItemsProps) {
  const undoHistory = useStore(mainSession, (session) => session.undoHistory)
  const branched = [side.opened, other.opened].find(({ tree }) => tree.branches.length > 1)
  const edited = snapshotsInUndoHistory(undoHistory).filter(
    ({ source, tree }) => source.builtIn === undefined && tree.branches.length === 1,
  )
  const groups = [
    {
      heading: 'Your earlier edits',
      runs: edited.map((run) => ({ title: run.scenario.title, path: () => formatLinkToRunStart(run) })),
    },
    ...(side.lab.id === other.lab.id ? [side] : [side, other]).map(({ lab }) => ({
      heading: `${lab.title} scenarios`,
      runs: listOfferedScenarios(lab).map(({ name, title }) => ({ title, path: () => `/${lab.id}/${name}` })),
    })),
  ].filter(({ runs }) => runs.length > 0)
  return (
    <>
      {branched && (
        <BranchMenuItems
          opened={branched}
          chosen={branched === side.opened ? branched.branch : undefined}
          onChoose={(branch) => onChoose(formatLinkToRunStart({ ...branched, branch }))}
        />
      )}
      {groups.map(({ heading, runs }) => (
        <DropdownMenu.Group key={heading} aria-label={heading}>
          <DropdownMenu.Label className={menu.title}>{heading}</DropdownMenu.Label>
          {runs.map(({ title, path }, i) => (
            <AppMenuItem key={i} onSelect={() => onChoose(path())}>
              {title}
            </AppMenuItem>
          ))}
        </DropdownMenu.Group>
      ))}
    </>
  )
}
