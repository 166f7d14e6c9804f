import { create } from 'zustand'
import type { OfferOpenToUser } from '../model/openOffers.ts'
import type { DraftTaskPlacements, UnsentOfferAnswer } from './draft.ts'

interface OfferAnswerState {
  /** The draft is kept while the user views another step. */
  readonly draft: UnsentOfferAnswer | undefined
  /** The framework whose list of tasks is open. */
  readonly listedFramework: string | undefined
}

const NO_ANSWER: OfferAnswerState = { draft: undefined, listedFramework: undefined }

export const useUnsentOfferAnswer = create<OfferAnswerState>(() => NO_ANSWER)

export function saveDraftPlacements({ framework, offers }: OfferOpenToUser, places: DraftTaskPlacements): void {
  useUnsentOfferAnswer.setState({ draft: Object.keys(places).length > 0 ? { framework, offers, places } : undefined })
}

export const discardOfferAnswer = (): void => useUnsentOfferAnswer.setState(NO_ANSWER)

export const showTaskPlacementList = (listedFramework: string | undefined): void =>
  useUnsentOfferAnswer.setState({ listedFramework })
