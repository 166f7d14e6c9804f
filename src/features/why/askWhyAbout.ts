import { findNarrationHighlightTargets, type ItemMentionedInNarration } from '../../scene/mention.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { mainView } from '../../store/view.ts'
import { findFieldPathInNodeState } from './stateValues.ts'
import { openQuestionInWhyPanel } from './whyStore.ts'

/** Opens the causes of an item that the narration mentions. For a node, opens the list of its values instead. */
export function showCausesOfMentionedItem(mention: ItemMentionedInNarration, { frame, protocol }: LoadedRun): void {
  if (mention.kind === 'node') showCausesOfNodeField(mention.text, '')
  else openQuestionInWhyPanel({ step: findNarrationHighlightTargets(mention, frame, protocol).origin ?? 0 })
}

/**
 * Opens the "Why?" panel for a field that the inspector shows for a node. If the field does not match a single value in
 * the node's state, the panel lists all of the node's values instead.
 */
export function showCausesOfNodeField(address: string | undefined, name: string): void {
  const frame = getVisibleRun()?.frame
  const node = frame?.addresses.find((candidate) => String(candidate) === address)
  const path = node === undefined ? undefined : findFieldPathInNodeState(frame?.state(node), name)
  if (node !== undefined && path === undefined) mainView.getState().select(node)
  openQuestionInWhyPanel(
    node === undefined || path === undefined
      ? { tab: 'values' }
      : { value: { node: mainView.getState().lens?.part.toGlobal(node) ?? node, path } },
  )
}
