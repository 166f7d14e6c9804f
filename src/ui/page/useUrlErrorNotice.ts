import { useEffect } from 'react'
import { useNotices } from '../../store/notices.ts'

/** Shows an error notice if the URL contains values that are invalid for the page. */
export function useUrlErrorNotice(
  rest: string,
  read: (rest: string) => { readonly faults: readonly string[] },
  advice = 'The rest of the link was used as usual.',
): void {
  useEffect(() => {
    const { faults } = read(rest)
    if (faults.length === 0) return
    useNotices.getState().show({
      kind: 'error',
      clearsOnNavigation: true,
      title: 'Part of this link is invalid',
      lines: [...faults, advice],
    })
  }, [rest, read, advice])
}
