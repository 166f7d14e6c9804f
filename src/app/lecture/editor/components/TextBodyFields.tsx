import { LECTURE_SCREEN_LIMITS } from '../../../../engine/lecture/keyStepSchema.ts'
import type { TextScreenBody } from '../../../../engine/lecture/lectureKeyStep.ts'
import { thrownErrorMessage } from '../../../../engine/text/errorMessage.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../../../store/notices.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { chooseLocalFile } from '../draftCommands.ts'
import { editKeyStep, useLectureEditor } from '../editorStore.ts'
import { type DraftKeyStep, locateDraftItem } from '../model/lectureDraft.ts'
import { readImageForLecture } from '../readImageForLecture.ts'
import { LectureEditorFieldGroup, LectureEditorTextField, RemovePartButton } from './FormControls.tsx'

export function TextBodyFields({ keyStep: { id, body = {} } }: { keyStep: DraftKeyStep }) {
  const { paragraph, list, code, image } = body
  const edit = (fields: TextScreenBody, typedField?: string) => {
    // Reading an image takes time, and the user may have typed in the meantime.
    const { draft } = useLectureEditor.getState()
    const latest = draft && locateDraftItem(draft, id)?.keyStep?.body
    editKeyStep(id, { body: { ...latest, ...fields } }, typedField)
  }
  const embedImage = (file: File) =>
    readImageForLecture(file).then(
      (src) => edit({ image: { src, alt: image?.alt ?? '' } }),
      (error: unknown) =>
        showErrorNotice(`Could not add ${file.name}`, [thrownErrorMessage(error)], NOTICE_UNTIL_PAGE_CHANGES),
    )
  return (
    <>
      <LectureEditorTextField
        label="Paragraph"
        rows={3}
        value={paragraph}
        maxLength={LECTURE_SCREEN_LIMITS.paragraph}
        onType={(text, field) => edit({ paragraph: text || undefined }, field)}
      />
      <LectureEditorTextField
        label="List"
        hint={`one item per line, up to ${LECTURE_SCREEN_LIMITS.listItems}; indent a line to nest it`}
        rows={3}
        value={list}
        maxLength={LECTURE_SCREEN_LIMITS.listItem}
        onType={(text, field) => edit({ list: text.split('\n') }, field)}
      />
      <LectureEditorTextField
        label="Code"
        isPlain
        hint="shown, never run"
        rows={2}
        value={code}
        maxLength={LECTURE_SCREEN_LIMITS.code}
        onType={(text, field) => edit({ code: text || undefined }, field)}
      />
      <LectureEditorFieldGroup title="Image">
        <Button onClick={() => chooseLocalFile('image/png,image/jpeg,image/webp,image/gif', embedImage)}>
          {image ? 'Replace the image…' : 'Choose an image…'}
        </Button>
        {image && (
          <LectureEditorTextField
            label="Alt text (describes the image)"
            isPlain
            hint={<RemovePartButton name="the image" onRemove={() => edit({ image: undefined })} />}
            rows={2}
            value={image.alt}
            maxLength={LECTURE_SCREEN_LIMITS.explanation}
            onType={(alt, field) => edit({ image: { ...image, alt } }, field)}
          />
        )}
      </LectureEditorFieldGroup>
    </>
  )
}
