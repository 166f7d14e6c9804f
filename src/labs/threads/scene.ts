import type { ThreadsMessage, ThreadsNodeState } from '../../protocols/threads/state.ts'
import { formatThreadsMessage } from '../../protocols/threads/text.ts'
import { fitFigureIntoBox, getDefaultMargin, isNarrowBox, wantsLargeText } from '../../scene/graphics/figureSpace.ts'
import { candidatePositionsAlongPaths, placeMessages } from '../../scene/graphics/messagePlacement.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { visibleMessages } from '../../scene/visibleMessages.ts'
import { type CenteredBox, curveBetweenShapes, layOutThreads } from './layout/threadsLayout.ts'
import { buildThreadsViewModel, type ThreadsViewModel } from './model/threadsViewModel.ts'

type ThreadsSceneInput = SceneInput<ThreadsNodeState, unknown, 'trace' | 'orders'>

export type ThreadsScene = ReturnType<typeof buildThreadsScene>

const MARGINS = { top: 4, bottom: 12 }
/** In figure units. */
const MIN_WIDTH_FOR_PANEL = 640

/** Divides the box between the figure and the side panel. The panel's text is page text, so it is in screen pixels. */
function divideBox({ box, textScale, toggles }: ThreadsSceneInput) {
  const left = isNarrowBox(box) ? 8 : getDefaultMargin(box)
  const fitWithMargin = (right: number) =>
    fitFigureIntoBox(
      { box, textScale, maxTextScale: textScale },
      {
        size: { width: 1000, height: 540 },
        maxZoom: 1.25,
        compactSize: { width: 400, height: 320 },
        margins: { ...MARGINS, left, right },
        minSize: { height: 156 },
      },
    )
  const whole = fitWithMargin(left)
  if (!(toggles.orders || toggles.trace) || box.width / whole.zoom < MIN_WIDTH_FOR_PANEL) return { space: whole }
  const width = Math.min(Math.max(420, 375 * textScale), 0.44 * box.width)
  return { space: fitWithMargin(width + 2 * left), panel: { ...MARGINS, right: left, width } }
}

/** Lays out the threads and their shared memory, beside a panel. */
export function buildThreadsScene(input: ThreadsSceneInput) {
  const { frame, keyStep, chosen } = input
  const current = buildThreadsViewModel(frame)
  const { survey, actor = '' } = current
  // Unless a lesson's last key step is about the thread that ran last, it is about the whole run and needs no arrow.
  const isSummary = keyStep?.isDerived === false && !frame.next && !keyStep.subjects.nodes?.includes(actor)
  const picture: ThreadsViewModel = isSummary ? { frame, survey } : current
  const { space, panel } = divideBox(input)
  // An audience has no Code pane.
  const plan = layOutThreads(survey, { x: 0, y: 0, width: space.width, height: space.height }, wantsLargeText(input))
  const boxOf = (address: unknown) => plan.nodes.get(String(address)) as CenteredBox
  const routes = visibleMessages(frame).map(({ record, look }) => ({
    record,
    look,
    label: formatThreadsMessage(record.message as ThreadsMessage),
    mayOverlap: true,
    candidates: () => candidatePositionsAlongPaths([curveBetweenShapes(boxOf(record.from), boxOf(record.to))]),
  }))
  const racedVariable = keyStep?.isQuestion ? undefined : survey.race?.on
  return { space, panel, racedVariable, picture, plan, chosen, messages: placeMessages(routes) }
}
