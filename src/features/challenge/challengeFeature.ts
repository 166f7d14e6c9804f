import type { RunPageFeature } from '../../ui/slots.tsx'
import { ChallengePane } from './ChallengePane.tsx'

/** Challenges: scenarios with a goal. The session enforces their allowed moves (`allowedMoves.ts`). */
export const challengeFeature: RunPageFeature = {
  pane: {
    id: 'Goal',
    label: 'Goal',
    Content: ChallengePane,
    appliesTo: ({ goal }) => goal !== undefined,
    opensByDefault: true,
    showsInPresenterMode: true,
  },
}
