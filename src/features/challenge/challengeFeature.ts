import type { RunPageFeature } from '../../ui/slots.tsx'
import { ChallengePane } from './ChallengePane.tsx'

/** Challenges: scenarios with a goal. The session enforces their allowed moves (`allowedMoves.ts`). */
export const challengeFeature: RunPageFeature = {
  pane: {
    id: 'Goal',
    label: 'Goal',
    Content: ChallengePane,
    kind: 'state',
    appliesTo: ({ goal }) => goal !== undefined,
    tabbed: true,
    showsInPresenterMode: true,
  },
}
