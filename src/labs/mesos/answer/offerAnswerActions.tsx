import { formatCount } from '../../../engine/text/plural.ts'
import type { MesosWorld } from '../../../protocols/mesos/world.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ClockHold } from '../../../ui/hooks/ClockHold.tsx'
import type { ActionEntries } from '../../../ui/menus/actionEntries.ts'
import { Popup } from '../../../ui/menus/Popup.tsx'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { findOffersOpenToUser } from '../model/openOffers.ts'
import { getDraftPlacements } from './draft.ts'
import { saveDraftPlacements, showTaskPlacementList, useUnsentOfferAnswer } from './draftStore.ts'
import { placeWaitingTasks, sendOfferAnswer } from './placeTask.ts'
import { TaskPlacementList } from './TaskPlacementList.tsx'

/** The buttons for each offer that waits for the user, or that the user has begun to answer. */
export function useOfferAnswerActions(world: MesosWorld | undefined): ActionEntries {
  const { draft, listedFramework } = useUnsentOfferAnswer()
  const { canBuild } = usePermissions()
  if (world === undefined) return undefined
  return findOffersOpenToUser(world).map((answer): ActionEntries => {
    const { framework, isAwaited, waiting } = answer
    const places = getDraftPlacements(draft, answer)
    const count = Object.keys(places).length
    const isListed = listedFramework === framework
    if (!isAwaited && !isListed && count === 0) return undefined
    const label = count > 0 ? 'Edit' : `Place ${framework}’s tasks`
    const element = (
      <Popup
        key={framework}
        open={isListed}
        onOpenChange={(isOpen) => showTaskPlacementList(isOpen ? framework : undefined)}
        // A menu that opened the list returns the focus to the figure.
        onFocusOutside={(event) => event.preventDefault()}
        align="end"
        aria-label={`Answer for ${framework}`}
        trigger={<Button>{label}</Button>}
      >
        <ClockHold />
        <TaskPlacementList
          {...{ world, answer, places }}
          onChange={(changed) => placeWaitingTasks(answer, changed, canBuild)}
        />
      </Popup>
    )
    return [
      waiting.length > 0 && { label, element, run: () => showTaskPlacementList(framework) },
      count > 0 && [
        { label: 'Cancel', run: () => saveDraftPlacements(answer, {}) },
        {
          label: `Launch ${formatCount(count, 'task')}`,
          button: { weight: 'solid', 'data-send': '' },
          run: () => sendOfferAnswer(answer, places),
        },
      ],
      count === 0 &&
        isAwaited && {
          label: 'Decline all',
          hint: `Decline everything offered to ${framework}, so that other frameworks can use it`,
          run: () => performAction({ do: 'decline', framework }),
        },
    ]
  })
}
