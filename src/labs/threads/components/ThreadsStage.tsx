import { useMemo } from 'react'
import type { ThreadsSnapshot } from '../../../protocols/threads/snapshot.ts'
import type { ThreadsMessage } from '../../../protocols/threads/state.ts'
import { formatThreadsMessage } from '../../../protocols/threads/text.ts'
import {
  candidatePositionsAlongPaths,
  convertMessagesToScreenPixels,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import { useDisplayedKeyStep } from '../../../store/player/useDisplayedKeyStep.ts'
import { useSession } from '../../../store/session/session.ts'
import { useIsPresenting, useSetViewToggle } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import {
  type FigureSizingRule,
  type SpaceAvailableToFigure,
  useSpaceAvailableToFigure,
} from '../../../ui/stage/fitFigureIntoStage.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { isAtEndOfRun } from '../../../ui/stage/SummaryCardContainer.tsx'
import { DataTable, TableView } from '../../../ui/stage/TableView.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { InterleavingList } from '../interleavings/InterleavingList.tsx'
import { type CenteredBox, curveBetweenShapes, layOutThreads, type ThreadsLayout } from '../layout/threadsLayout.ts'
import type { ThreadsViewModel } from '../model/threadsViewModel.ts'
import { describeThreadStatus, formatSharedObjectValue, formatThreadLocals } from '../model/threadsViewModel.ts'
import { useThreadsViewModel } from '../model/useThreadsViewModel.ts'
import { buildThreadMenu, runNextLineOfThread, scheduleThreadsRandomly } from '../scheduling.ts'
import { ExecutedLinesList } from './ExecutedLinesList.tsx'
import { ThreadsFigure } from './ThreadsFigure.tsx'
import styles from './ThreadsStage.module.css'

/**
 * Returns the toggles for the side panel. The panel lists either the lines run so far or all interleavings. The list of
 * interleavings reveals the result, so its toggle is on by default only if `showsInterleavings` is true.
 */
export const listThreadsPanelToggles = (showsInterleavings: boolean) =>
  [
    { name: 'trace', label: 'Lines run so far', on: true },
    { name: 'orders', label: 'All interleavings', on: showsInterleavings },
  ] as const

/** Draws the threads, next to either the lines that they have run or all interleavings of the program. */
export function ThreadsStage() {
  const current = useThreadsViewModel()
  // Unless a lesson's last sentence names the thread that ran last, it is about the whole run and needs no arrow.
  const { at, claim } = useDisplayedKeyStep()?.definition ?? {}
  const isSummary = at === 'end' && claim?.includes(`[${current?.actor}]`) === false && !current?.frame.next
  const model = useMemo(
    () => (current && isSummary ? { frame: current.frame, survey: current.survey } : current),
    [current, isSummary],
  )
  return model && <Stage picture={model} />
}

/** The figure's size and margins. */
const SIZING: FigureSizingRule = ({ pageZoom, isPhone, margin }) => ({
  normal: { maxZoom: 1.25, width: 1000, height: 540 },
  presenter: { maxZoom: pageZoom, width: 400, height: 320 },
  left: isPhone ? 8 : margin,
  bottom: 12,
  minHeight: 160,
})

/**
 * Divides the stage between the figure (`area`) and the side panel (`side`). `area` is in the figure's coordinates,
 * before zooming, and `side` is in screen pixels. A narrow stage has no side panel.
 */
function divideSpace(
  { zoom, origin, width, height }: SpaceAvailableToFigure,
  stageWidth: number,
  presenting: boolean,
  hasSide: boolean,
) {
  const side = hasSide && stageWidth / zoom >= 640 ? Math.min(presenting ? 375 * zoom : 420, stageWidth * 0.44) : 0
  return {
    area: { x: origin.x / zoom, y: 4, width: side > 0 ? width - (side + origin.x) / zoom : width, height: height - 4 },
    side: side > 0 && { right: origin.x, width: side, height: height * zoom },
  }
}

function Stage({ picture }: { picture: ThreadsViewModel }) {
  const setToggle = useSetViewToggle()
  const { survey } = picture
  const presenting = useIsPresenting()
  // In a challenge, the list of all interleavings would reveal the solution.
  const isChallenge = useSession(({ opened }) => opened?.scenario.goal !== undefined)
  const isAtEnd = useSession(({ opened }) => opened !== undefined && isAtEndOfRun(opened))
  // Presenter mode has no button for the list of all interleavings, so the list appears when the run ends.
  const switches = useMemo(
    () => listThreadsPanelToggles(presenting && isAtEnd).filter(({ name }) => !isChallenge || name !== 'orders'),
    [presenting, isAtEnd, isChallenge],
  )
  const stage = useStage(switches)
  const { size, chosen, toggles } = stage
  const space = useSpaceAvailableToFigure(stage, SIZING)
  const showsInterleavings = !isChallenge && toggles.orders
  const drawn = useMemo(() => {
    if (size === undefined || toggles.table) return undefined
    const { area, side } = divideSpace(space, size.width, presenting, showsInterleavings || toggles.trace)
    const plan = layOutThreads(picture.survey, area)
    return { side, plan, messages: layOutThreadMessages(picture, plan, space.zoom) }
  }, [picture, size, space, presenting, toggles, showsInterleavings])
  const { ready, code } = survey
  return (
    <StageFigure
      stage={stage}
      label={`${code.program.title}, ${code.threads.length} threads`}
      ids={code.threads}
      menuTitle={(name) => `Thread ${name}`}
      menuOf={(name) => buildThreadMenu(survey, name as string)}
      staticShapes={
        drawn && (
          <g transform={`scale(${space.zoom})`} data-key-object>
            <ThreadsFigure picture={picture} plan={drawn.plan} chosen={chosen} />
          </g>
        )
      }
      messages={drawn?.messages}
      zoom={space.zoom}
      tableView={<ThreadsTables survey={survey} />}
      actions={
        <ActionBar
          primaryActions={
            <>
              <span>Run next:</span>
              {code.threads.map((name) => (
                // Uses aria-disabled, so that the button keeps the focus when its thread blocks.
                <Button
                  key={name}
                  aria-label={`Run thread ${name}`}
                  aria-disabled={!ready.includes(name)}
                  onClick={() => ready.includes(name) && runNextLineOfThread(name)}
                >
                  {name}
                </Button>
              ))}
            </>
          }
        >
          <MoreActionsMenu>
            {!isChallenge && (
              <Button
                title="Let the scheduler pick threads at random from now on"
                disabled={ready.length === 0}
                onClick={scheduleThreadsRandomly}
              >
                Run at random
              </Button>
            )}
            {drawn?.side && !isChallenge && (
              <Button onClick={() => setToggle('orders', !showsInterleavings)}>
                {showsInterleavings ? 'Show this interleaving' : 'Show all interleavings'}
              </Button>
            )}
          </MoreActionsMenu>
        </ActionBar>
      }
    >
      {drawn?.side && (
        <div className={styles.side} style={drawn.side}>
          {showsInterleavings ? <InterleavingList /> : <ExecutedLinesList picture={picture} />}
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

/** Lays out the messages in flight, in screen pixels. */
function layOutThreadMessages({ frame }: ThreadsViewModel, { nodes }: ThreadsLayout, zoom: number) {
  const boxOf = (address: unknown) => nodes.get(String(address)) as CenteredBox
  const routes = visibleMessages(frame).map(({ record, look }) => ({
    record,
    look,
    label: formatThreadsMessage(record.message as ThreadsMessage),
    mayOverlap: true,
    candidates: () => candidatePositionsAlongPaths([curveBetweenShapes(boxOf(record.from), boxOf(record.to))]),
  }))
  return convertMessagesToScreenPixels(placeMessages(routes, {}), zoom)
}
