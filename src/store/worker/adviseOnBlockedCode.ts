/** The advice if a worker or the JavaScript interpreter does not start. The single file loads neither from a server. */
export const adviseOnBlockedCode = (): string =>
  import.meta.env.IS_SINGLE_FILE
    ? 'The browser or the website may block it. Download this file and open it from your disk'
    : 'Check your connection'
