import { performAction, performActionsAndPlay } from '../../../store/session/performAction.ts'
import type { OfferOpenToUser } from '../model/openOffers.ts'
import { convertOfferAnswerToAction, type DraftTaskPlacements } from './draft.ts'
import { discardOfferAnswer, saveDraftPlacements } from './draftStore.ts'

export function sendOfferAnswer(answer: OfferOpenToUser, places: DraftTaskPlacements): void {
  const action = convertOfferAnswerToAction(answer, places)
  // An answer to an offer in flight has no visible effect until the offer arrives.
  if (answer.isInFlight) performActionsAndPlay([action])
  else performAction(action)
  discardOfferAnswer()
}

/**
 * A reply gives up the rest of the offer, so the placements of several tasks are collected first. In the user's own
 * cluster, the next offer follows by itself, so each task is launched at once.
 */
export function placeWaitingTasks(answer: OfferOpenToUser, places: DraftTaskPlacements, canBuild: boolean): void {
  const isSent = Object.keys(places).length > 0 && (canBuild || answer.waiting.length === 1)
  if (isSent) sendOfferAnswer(answer, places)
  else saveDraftPlacements(answer, places)
}
