import { type AssignmentItem, hasPersonalNumbers, listAssignmentItems } from '../../../assignments/items.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { formatTitleOrUntitled } from '../../lecture/editor/draftList.ts'
import { editAssignment, editCopyOfAssignment } from '../../lecture/editor/openDraft.ts'
import { openLectureAt, presentLecture } from '../../lecture/presentLecture.ts'
import teach from '../../teach/TeachPage.module.css'
import guide from '../../topic/GuidePage.module.css'
import { GuidePage } from '../../topic/GuidePage.tsx'
import { LinkRow } from '../../topic/LinkRow.tsx'
import { HandOutActions } from './HandOutActions.tsx'
import { formatItemsAndPoints, formatTotalPoints, ITEM_KIND_LABELS } from './itemText.ts'
import { useCurrentAssignment } from './useCurrentAssignment.ts'

function describeKind(item: AssignmentItem): string {
  if (item.kind !== 'problem') return ITEM_KIND_LABELS[item.kind]
  return `Problem with ${hasPersonalNumbers(item) ? 'personal numbers' : 'the same numbers for everyone'}`
}

/** The overview of the current version of a teacher's own assignment. */
export function AssignmentOverview({ assignment: { id } }: { assignment: Pick<LectureDocument, 'id'> }) {
  const current = useCurrentAssignment(id)
  if (current?.assignment) return <OverviewOfVersion assignment={current.assignment} />
  return (
    current && (
      <GuidePage id="assignment" title="Assignment" description="This assignment is locked, or it was deleted.">
        <a href="#/teach">Show your assignments</a>
      </GuidePage>
    )
  )
}

function OverviewOfVersion({ assignment }: { assignment: LectureDocument }) {
  const items = listAssignmentItems(assignment)
  return (
    <GuidePage id="assignment" title={assignment.title} description="This is the teacher’s file, with the answers.">
      <div className={teach.columns}>
        <section className={teach.lectures}>
          <div>
            <div className={teach.heading}>
              <h2>{formatItemsAndPoints(items)}</h2>
              <Button weight="quiet" onClick={() => presentLecture(assignment)}>
                Present
              </Button>
              <Button
                weight="quiet"
                title="Start a different assignment with these items"
                onClick={() => void editCopyOfAssignment(assignment)}
              >
                Edit a copy
              </Button>
              <Button title="Earlier hand-ins still match" onClick={() => void editAssignment(assignment.id)}>
                Edit
              </Button>
            </div>
            {items.map((item) => (
              <LinkRow
                key={item.id}
                label={formatTitleOrUntitled(item.stop)}
                hint={describeKind(item)}
                status={formatTotalPoints([item])}
                onClick={() => openLectureAt(assignment, item.screen)}
              />
            ))}
          </div>
        </section>
        <aside className={guide.panel}>
          <h2>Hand out and grade</h2>
          <p>Students open a link or a file, and hand in their answers.</p>
          <HandOutActions assignment={assignment} />
        </aside>
      </div>
    </GuidePage>
  )
}
