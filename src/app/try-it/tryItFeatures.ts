import { CircleX, Columns2, Flag, ListX, type LucideIcon, MailX, Search, Split } from 'lucide-react'
import { useModelCheckStore } from '../../features/model-check/modelCheckStore.ts'
import { isWhatIfAvailable, openWhatIfPanel } from '../../features/what-if/whatIfStore.ts'
import { findTopic } from '../../labs/topics.ts'
import {
  findFromCursor,
  suggestLineToDisable,
  suggestMessageToDrop,
  suggestNodesToCrash,
  suggestStepForFault,
} from '../../scene/startingPoints.ts'
import { openComparePage } from '../../store/compareSide.ts'
import { requestMenu } from '../../store/menuRequest.ts'
import { usePlayer } from '../../store/player/player.ts'
import { builtInNameOf, type OpenRun } from '../../store/session/openRun.ts'
import { useSidebar } from '../../store/sidebar.ts'
import { useView } from '../../store/view.ts'
import { openPath } from '../routing/openPath.ts'
import type { CurrentLab } from '../run-page/labContext.ts'

export interface TryItContext extends CurrentLab {
  readonly opened: OpenRun
}

/** How a feature starts in this run, or why it cannot start. Undefined if the lab does not have the feature. */
export type TryItPlan = { start(): void } | { readonly obstacle: string } | undefined

/** A built-in scenario that an entry opens if it cannot start in the current run. */
export interface TryItExample {
  readonly lab: string
  readonly name: string
  readonly step?: number
  /** Tells the user that the entry leaves the current run. */
  readonly notice: string
}

/** An entry of the Try it tab. */
export interface TryItFeature {
  readonly id: string
  readonly title: string
  readonly description: string
  readonly Icon: LucideIcon
  /** The fallback for labs that have no example of their own. */
  readonly example?: TryItExample
  plan(context: TryItContext): TryItPlan
}

const seek = (step: number) => usePlayer.getState().seek(step)

function planDrop({ opened: { recording, cursor }, views }: TryItContext): TryItPlan {
  if (views.tryIt?.hasNoNetwork) return undefined
  const point = findFromCursor(recording, cursor, suggestMessageToDrop)
  if (point === undefined) return { obstacle: 'No node sends a message in this run.' }
  return {
    start() {
      seek(point.step)
      requestMenu({
        message: point.found,
        instruction:
          'Choose “Drop” or “Delay”, then step forward to see the effect. You can also click any other message.',
      })
    },
  }
}

function planCrash({ opened: { recording, cursor }, views }: TryItContext): TryItPlan {
  const step = suggestStepForFault(recording, cursor)
  const nodes = suggestNodesToCrash(recording, step)
  if (nodes.length === 0) return { obstacle: 'No node is running at this step.' }
  return {
    start() {
      seek(step)
      const label = views.tryIt?.crashLabel ?? 'Crash'
      requestMenu({
        nodes,
        instruction: `Choose “${label}”, then step forward to see the effect. For another node, click that node twice.`,
      })
    },
  }
}

function planDisableLine({ opened: { recording, cursor, protocol, listing } }: TryItContext): TryItPlan {
  const lines = (protocol.format.mutations ?? []).filter(({ canDisable: canGo }) => canGo).map(({ line }) => line)
  if (lines.length === 0) return undefined
  const point = findFromCursor(recording, cursor, (frame) => suggestLineToDisable(frame, listing, lines))
  if (point === undefined) return { obstacle: 'This run uses no line that can be disabled.' }
  return {
    start() {
      seek(point.step)
      useView.getState().showPane('Code')
      useSidebar.getState().reveal('Code')
      requestMenu({
        line: point.found,
        instruction:
          'Choose “Disable this line”, then step forward to see the effect. Every line marked ⋮ has this menu.',
      })
    },
  }
}

function planModelCheck({ opened: { recording, cursor, protocol, scenario }, views }: TryItContext): TryItPlan {
  const step = suggestStepForFault(recording, cursor)
  const { verdicts } = recording.frame(step)
  const hidden = views.hiddenProperties?.(scenario.config) ?? []
  const relevant = protocol.suite.properties
    .map((property, i) => ({ ...property, holds: verdicts[i]?.holds }))
    .filter(({ name }) => !hidden.includes(name))
  const property = relevant.find(({ holds }) => holds) ?? relevant[0]
  if (property === undefined) return undefined
  return {
    start() {
      seek(step)
      useModelCheckStore.getState().startCheck(property.name)
      useSidebar.getState().reveal('Checks')
    },
  }
}

function planDeliveryOrders({ opened: { recording, cursor }, views }: TryItContext): TryItPlan {
  if (views.tryIt?.hasNoNetwork) return undefined
  const point = findFromCursor(recording, cursor, (frame) => isWhatIfAvailable({ frame }) || undefined)
  if (point === undefined) return { obstacle: 'This run sends only one message at a time.' }
  return {
    start() {
      seek(point.step)
      openWhatIfPanel()
    },
  }
}

function planChallenge({ opened, scenarios }: TryItContext): TryItPlan {
  const { lab } = opened.scenario
  const challenges = scenarios.filter(({ name }) => name.startsWith(`${lab}-challenge-`))
  const topic = findTopic(lab, builtInNameOf(opened))
  const challenge = challenges.find(({ name }) => findTopic(lab, name) === topic) ?? challenges[0]
  return challenge && { start: () => openPath(`/${lab}/${challenge.name}`) }
}

export const TRY_IT_FEATURES: readonly TryItFeature[] = [
  {
    id: 'drop',
    title: 'Drop or delay a message',
    description: 'Pick a message and see how the run changes.',
    Icon: MailX,
    plan: planDrop,
  },
  {
    id: 'crash',
    title: 'Crash a node',
    description: 'Stop a node and see how the others react.',
    Icon: CircleX,
    plan: planCrash,
  },
  {
    id: 'disable',
    title: 'Disable a line of code',
    description: 'Run without a line to see why it is needed.',
    Icon: ListX,
    plan: planDisableLine,
  },
  {
    id: 'break',
    title: 'Can this break?',
    description: 'Search for a run that violates an invariant.',
    Icon: Search,
    plan: planModelCheck,
  },
  {
    id: 'orders',
    title: 'Try all delivery orders',
    description: 'See whether the order changes the result.',
    Icon: Split,
    example: {
      lab: 'quorum',
      name: 'quorum-new-then-old',
      step: 12,
      notice: 'Opens an example from Quorums.',
    },
    plan: planDeliveryOrders,
  },
  {
    id: 'compare',
    title: 'Compare two runs',
    description: 'See side by side where two runs diverge.',
    Icon: Columns2,
    plan: ({ opened }) => ({ start: () => openComparePage(opened.scenario.lab) }),
  },
  {
    id: 'challenge',
    title: 'Challenges',
    description: 'Reach a goal in as few moves as possible.',
    Icon: Flag,
    plan: planChallenge,
  },
]
