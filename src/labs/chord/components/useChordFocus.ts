import { useMemo } from 'react'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { distinctItems, isNotUndefined } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { keyStepsOfRun } from '../../../store/player/keySteps.ts'
import { useSteppingMode } from '../../../store/player/player.ts'
import { useIsStudying } from '../../../store/presentedStop.ts'
import { finishedRunOf } from '../../../store/session/finishedRunOf.ts'
import { assignNodeCardSlots } from '../model/cardSlots.ts'
import { getStepDetailsWithHeadline, listHeadlineNodes } from '../model/headlineNodes.ts'
import { findRecentPointerChanges } from '../model/pointerChanges.ts'
import type { ChordFrame, ChordRun } from '../typedRun.ts'

/**
 * Chooses the nodes and changes to highlight. `stepFocus` describes the step and its headline. `focus` adds the nodes
 * that have a card. At the end, `focus` holds the changes of the whole run, unless the user has just made a request.
 */
export function useChordFocus(
  opened: ChordRun,
  frame: ChordFrame,
  clicked: DhtId | undefined,
  { hasCards, isAtEnd, isBelowRing }: Record<'hasCards' | 'isAtEnd' | 'isBelowRing', boolean>,
) {
  const isStudying = useIsStudying()
  const keySteps = keyStepsOfRun(opened)
  const isByKeySteps = useSteppingMode() === 'keySteps'
  const hasHeadline = isByKeySteps && keySteps.some(({ step, isDerived }) => step === opened.cursor && !isDerived)
  const headlines = useMemo(() => {
    // A chapter chooses its marks with toggles, because further arrows could answer its questions.
    const written = isByKeySteps && !isStudying ? keySteps.filter(({ isDerived }) => !isDerived) : []
    return new Map(
      written.map(({ step, definition }) => [
        step,
        { claim: definition.claim, paths: definition.check.map(({ path }) => path) },
      ]),
    )
  }, [keySteps, isByKeySteps, isStudying])
  const userChanges = isAtEnd ? finishedRunOf(opened).changes.filter(({ action }) => action.do !== 'advance') : []
  const joinStep = userChanges.findLast(({ action }) => action.do === 'join')?.step.index
  // The outcome of the user's request is about its path, and not about the pointers that changed before it.
  const sumsUp = isAtEnd && userChanges.at(-1)?.action.key === undefined
  const chosen = useMemo(() => {
    const stepFocus = getStepDetailsWithHeadline(frame, headlines)
    const named = listHeadlineNodes(frame, headlines)
    const liveNamed = named.filter((id) => isNodeUp(frame, id))
    // The panel explains how the node of this step has rebuilt its list, so that node goes first.
    const subject = liveNamed.find((id) => id === frame.last?.node) ?? liveNamed[0]
    if (!hasCards) return { stepFocus, subject, focus: stepFocus }
    const runChanges = sumsUp ? findRecentPointerChanges(frame, joinStep) : undefined
    const changes = runChanges?.changes ?? stepFocus.changes
    const step = { ...stepFocus, changes, nodes: runChanges ? changes.map(({ node }) => node) : stepFocus.nodes }
    const slots = assignNodeCardSlots(frame, clicked, step, isBelowRing, headlines)
    const nodes = distinctItems([...step.nodes, ...slots, ...named]).filter(isNotUndefined)
    return { stepFocus, subject, slots, runChanges, focus: { ...step, nodes } }
  }, [frame, clicked, sumsUp, hasCards, isBelowRing, headlines, joinStep])
  return { ...chosen, hasHeadline }
}
