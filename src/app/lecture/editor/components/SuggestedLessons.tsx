import { Plus } from 'lucide-react'
import { type ReactElement, useEffect, useState } from 'react'
import type { PdfPageReference } from '../../../../engine/lecture/lecture.ts'
import { indexItemsBy } from '../../../../engine/text/collections.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { readPdfPage } from '../../../pdf/pdfPages.ts'
import { type AddableLectureStop, listAddableLectureStops } from '../builtInStops.ts'
import { addStopAfterSelection } from '../editorActions.ts'
import type { DraftItemId } from '../model/lectureDraft.ts'
import styles from './PdfPageForm.module.css'
import { useStopAdder } from './useStopAdder.tsx'

async function findLessons({ file, page }: PdfPageReference): Promise<AddableLectureStop[]> {
  const [text, first] = await Promise.all([readPdfPage({ file, page }), readPdfPage({ file, page: 1 })])
  const [{ suggestLessons }, stops] = await Promise.all([
    import('../../../search/suggestLessons.ts'),
    listAddableLectureStops(),
  ])
  return suggestLessons(
    { ...text, deckTitle: first.lines.join(' ') },
    indexItemsBy(stops, ({ id }) => `/${id}`),
  )
}

/** The lessons that match the text of a page. A click inserts a lesson after that page. */
export function SuggestedLessons({
  id,
  pdf: { file, page },
}: {
  id: DraftItemId
  pdf: PdfPageReference
}): ReactElement {
  const [found, setFound] = useState<readonly AddableLectureStop[] | 'failed'>()
  const adder = useStopAdder((stop) => {
    addStopAfterSelection(stop, id)
    document.querySelector<HTMLElement>('main')?.focus()
  })
  const lessons = adder.isReady ? found : undefined
  useEffect(() => {
    findLessons({ file, page }).then(setFound, () => setFound('failed'))
  }, [file, page])
  return (
    <>
      <fieldset className={styles.lessons}>
        <legend>Insert a live run after this page</legend>
        {lessons === undefined && <small>Looking for matching lessons…</small>}
        {lessons === 'failed' && <small>Could not look for matching lessons.</small>}
        {lessons?.length === 0 && <small>No lesson matches the text of this page. “Add” lists all lessons.</small>}
        {Array.isArray(lessons) && adder.renderSystemChoices(lessons)}
        {Array.isArray(lessons) &&
          lessons.map((lesson: AddableLectureStop) => (
            <div key={lesson.id} className={styles.lesson}>
              <Button onClick={() => adder.add(lesson)}>
                <Plus size={16} />
                {lesson.title} <small>{adder.describe(lesson)}</small>
              </Button>
              {adder.renderOwnNumbersButton(lesson)}
            </div>
          ))}
        <small role="status">{adder.status}</small>
      </fieldset>
      {adder.dialog}
    </>
  )
}
