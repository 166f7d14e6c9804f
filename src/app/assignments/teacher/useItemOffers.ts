import { useEffect, useState } from 'react'
import type { CourseTopic } from '../../../labs/catalog.ts'
import { loadBuiltInLecture } from '../../lecture/loadLecture.ts'
import { type ItemOffer, listItemOffers } from './itemOffers.ts'

/** Loads the items of the given topics. A topic that is still loading has no entry. */
export function useItemOffers(topics: readonly CourseTopic[]) {
  const [offersByTopic, setOffersByTopic] = useState<Readonly<Record<string, readonly ItemOffer[]>>>({})
  const [failedTopics, setFailedTopics] = useState<readonly CourseTopic[]>()
  useEffect(() => {
    for (const topic of topics) {
      listItemOffers(topic, loadBuiltInLecture).then(
        (offers) => setOffersByTopic((loaded) => ({ ...loaded, [topic.id]: offers })),
        () => setFailedTopics(topics),
      )
    }
  }, [topics])
  return { offersByTopic, hasFailed: failedTopics === topics }
}
