import { showInfoNotice, useNotices } from './notices.ts'

export interface PageProgress {
  readonly signal: AbortSignal
  onProgress(doneCount: number, pageCount: number): void
}

/** Shows a notice with a Cancel button while `work` reads or draws pages. Resolves to undefined if the user cancels. */
export async function withProgressNotice<Result>(
  title: string,
  work: (progress: PageProgress) => Promise<Result>,
): Promise<Result | undefined> {
  const controller = new AbortController()
  const { signal } = controller
  const canceled = new Promise<undefined>((resolve) => signal.addEventListener('abort', () => resolve(undefined)))
  const options = { isPersistent: true, action: { label: 'Cancel', run: () => controller.abort() } }
  const noticeId = showInfoNotice(title, [], options)
  // The notice stays the same element, so that a click on Cancel cannot miss it.
  const onProgress: PageProgress['onProgress'] = (doneCount, pageCount) =>
    useNotices.setState(({ notices }) => ({
      notices: notices.map((notice) =>
        notice.id === noticeId ? { ...notice, lines: [`${doneCount} of ${pageCount} pages`] } : notice,
      ),
    }))
  try {
    return await Promise.race([canceled, work({ signal, onProgress })])
  } finally {
    useNotices.getState().dismiss(noticeId)
  }
}
