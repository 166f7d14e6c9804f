import { formatCount } from '../../../engine/text/plural.ts'
import type { MesosWorld } from '../../../protocols/mesos/world.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { Popup } from '../../../ui/menus/Popup.tsx'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { findOffersOpenToUser, type OfferOpenToUser } from '../model/openOffers.ts'
import { getDraftPlacements } from './draft.ts'
import { saveDraftPlacements, showTaskPlacementList, useUnsentOfferAnswer } from './draftStore.ts'
import { placeWaitingTasks, sendOfferAnswer } from './placeTask.ts'
import { TaskPlacementList } from './TaskPlacementList.tsx'

/** The buttons for each offer that waits for the user, or that the user has begun to answer. */
export function OfferAnswerButtons({ world }: { world: MesosWorld }) {
  return findOffersOpenToUser(world).map((answer) => (
    <ButtonsOfOffer key={answer.framework} world={world} answer={answer} />
  ))
}

function ButtonsOfOffer({ world, answer }: { world: MesosWorld; answer: OfferOpenToUser }) {
  const { draft, listedFramework } = useUnsentOfferAnswer()
  const { canBuild } = usePermissions()
  const { framework, isAwaited, waiting } = answer
  const places = getDraftPlacements(draft, answer)
  const count = Object.keys(places).length
  const isListed = listedFramework === framework
  if (!isAwaited && !isListed && count === 0) return null
  return (
    <>
      {waiting.length > 0 && (
        <Popup
          open={isListed}
          onOpenChange={(isOpen) => showTaskPlacementList(isOpen ? framework : undefined)}
          // A menu that opened the list returns the focus to the figure.
          onFocusOutside={(event) => event.preventDefault()}
          align="end"
          aria-label={`Answer for ${framework}`}
          trigger={<Button>{count > 0 ? 'Edit' : `Place ${framework}’s tasks`}</Button>}
        >
          <TaskPlacementList
            {...{ world, answer, places }}
            onChange={(changed) => placeWaitingTasks(answer, changed, canBuild)}
          />
        </Popup>
      )}
      {count > 0 && (
        <>
          <Button onClick={() => saveDraftPlacements(answer, {})}>Cancel</Button>
          <Button weight="solid" data-send="" onClick={() => sendOfferAnswer(answer, places)}>
            Launch {formatCount(count, 'task')}
          </Button>
        </>
      )}
      {count === 0 && isAwaited && (
        <Button
          title={`Decline everything offered to ${framework}, so that other frameworks can use it`}
          onClick={() => performAction({ do: 'decline', framework })}
        >
          Decline all
        </Button>
      )}
    </>
  )
}
