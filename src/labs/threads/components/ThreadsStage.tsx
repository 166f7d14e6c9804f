import { useMemo } from 'react'
import type { ThreadsSnapshot } from '../../../protocols/threads/snapshot.ts'
import type { ThreadsNodeState } from '../../../protocols/threads/state.ts'
import { useHasRunEnded } from '../../../store/player/runEnd.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useSetViewToggle } from '../../../store/view.ts'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { useScene } from '../../../ui/stage/useScene.ts'
import { useSceneInput } from '../../../ui/stage/useSceneInput.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { InterleavingList } from '../interleavings/InterleavingList.tsx'
import { describeThreadStatus, formatSharedObjectValue, formatThreadLocals } from '../model/threadsViewModel.ts'
import { buildThreadsScene } from '../scene.ts'
import { buildThreadMenu, runNextLineOfThread, scheduleThreadsRandomly } from '../scheduling.ts'
import { listThreadsPanelToggles } from '../toggles.ts'
import { useThreadsRun } from '../typedRun.ts'
import { ExecutedLinesList } from './ExecutedLinesList.tsx'
import { ThreadsFigure } from './ThreadsFigure.tsx'

/** Draws the threads, next to either the lines that they have run or all interleavings of the program. */
export function ThreadsStage() {
  const opened = useThreadsRun()
  return opened && <Stage opened={opened} />
}

function Stage({ opened }: { opened: LoadedRun<ThreadsNodeState, unknown> }) {
  const setToggle = useSetViewToggle()
  // In a challenge, the list of all interleavings would reveal the solution.
  const isChallenge = opened.scenario.goal !== undefined
  const hasEnded = useHasRunEnded(opened)
  // If the user has no button for the list of all interleavings, the list appears when the run ends.
  const isListDue = !usePermissions().canInspect && hasEnded
  const switches = useMemo(
    () => listThreadsPanelToggles(isListDue).filter(({ name }) => !isChallenge || name !== 'orders'),
    [isListDue, isChallenge],
  )
  const stage = useStage(switches)
  const input = useSceneInput(opened, stage)
  const scene = useScene(stage, buildThreadsScene, input)
  const showsInterleavings = stage.toggles.orders
  const panel = stage.size && !stage.toggles.table ? scene.panel : undefined
  const { survey } = scene.picture
  const { ready, code } = survey
  return (
    <StageFigure
      stage={stage}
      label={`${code.program.title}, ${code.threads.length} threads`}
      ids={code.threads}
      menuTitle={(name) => `Thread ${name}`}
      menuOf={(name) => buildThreadMenu(survey, name as string)}
      space={scene.space}
      staticShapes={<ThreadsFigure {...scene} />}
      messages={scene.messages}
      tableView={<ThreadsTables survey={survey} />}
      actions={
        <ActionBar
          primary={[
            { element: <span>Run next:</span> },
            code.threads.map((name) => ({
              label: `Run thread ${name}`,
              run: ready.includes(name) ? () => runNextLineOfThread(name) : undefined,
              // Uses aria-disabled, so that the button keeps the focus when its thread blocks.
              button: { children: name, 'aria-label': `Run thread ${name}`, 'aria-disabled': !ready.includes(name) },
            })),
          ]}
          more={
            !isChallenge && [
              {
                label: 'Run at random',
                hint: 'Let the scheduler pick threads at random from now on',
                disabled: ready.length === 0,
                run: scheduleThreadsRandomly,
              },
              panel && {
                label: showsInterleavings ? 'Show this interleaving' : 'Show all interleavings',
                run: () => setToggle('orders', !showsInterleavings),
              },
            ]
          }
        />
      }
    >
      {panel && (
        <div style={{ position: 'absolute', ...panel }}>
          {showsInterleavings ? <InterleavingList /> : <ExecutedLinesList picture={scene.picture} />}
        </div>
      )}
    </StageFigure>
  )
}

/** The table view of the figure, for screen readers and for reading exact values. */
function ThreadsTables({ survey }: { survey: ThreadsSnapshot }) {
  return (
    <TableView>
      <DataTable
        caption="Threads"
        titles={['Thread', 'Next line', 'Local variables', 'Holds', 'Waits for']}
        rows={survey.threads.map((thread) => [
          thread.name,
          describeThreadStatus(survey, thread),
          formatThreadLocals(thread).join(', '),
          thread.holds.join(', '),
          survey.waitsFor(thread).join(' or '),
        ])}
      />
      <DataTable
        caption="Shared memory"
        titles={['Name', 'Type', 'Value', 'Waiting threads']}
        rows={Object.entries(survey.code.shared).map(([name, { kind }]) => [
          name,
          kind === 'tally' ? 'count' : kind,
          formatSharedObjectValue(survey, name),
          survey.memory.cells[name]?.queue.join(', ') ?? '',
        ])}
      />
    </TableView>
  )
}
