/** Repeats a call that fails, as a program would that has to go on. */
export async function again<T>(run: () => Promise<T>): Promise<T> {
  for (let triesLeft = 100; ; triesLeft--) {
    try {
      return await run();
    } catch (error) {
      if (triesLeft === 0) throw error;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}
