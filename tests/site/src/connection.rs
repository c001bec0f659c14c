//! A WebSocket client for WebDriver BiDi and the Chrome DevTools Protocol, whose commands and events have the same JSON
//! shape.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;
use std::rc::Rc;

use futures_util::stream::SplitSink;
use futures_util::{SinkExt, StreamExt};
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio::sync::{Mutex, oneshot};
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};

type Socket = WebSocketStream<MaybeTlsStream<TcpStream>>;

/// A WebSocket connection to a browser.
pub struct Connection {
    sending: Mutex<SplitSink<Socket, Message>>,
    inbox: Rc<Inbox>,
    /// The id of the next command.
    next: Cell<u64>,
}

/// The commands that await a response, by id, and the events received so far.
#[derive(Default)]
struct Inbox {
    pending: RefCell<HashMap<u64, oneshot::Sender<Value>>>,
    events: RefCell<Vec<Value>>,
}

impl Connection {
    /// Connects to the browser's WebSocket URL.
    pub async fn connect(url: &str) -> Self {
        let (socket, _) = connect_async(url)
            .await
            .unwrap_or_else(|error| panic!("no socket at {url}: {error}"));
        let (sending, mut receiving) = socket.split();
        let inbox = Rc::<Inbox>::default();
        let listener = inbox.clone();
        tokio::task::spawn_local(async move {
            while let Some(Ok(message)) = receiving.next().await {
                if let Message::Text(text) = message {
                    listener.receive(&text);
                }
            }
            // The socket has closed. Dropping the senders makes the waiting commands fail.
            listener.pending.borrow_mut().clear();
        });
        Self {
            sending: Mutex::new(sending),
            inbox,
            next: Cell::new(1),
        }
    }

    /// Sends a command and waits for its result.
    ///
    /// # Errors
    /// Fails if the browser returns an error or the connection is closed.
    pub async fn command(&self, method: &str, params: Value) -> Result<Value, String> {
        let id = self.next.replace(self.next.get() + 1);
        let (done, answer) = oneshot::channel();
        self.inbox.pending.borrow_mut().insert(id, done);
        let text = json!({ "id": id, "method": method, "params": params }).to_string();
        let sent = self.sending.lock().await.send(Message::text(text)).await;
        sent.map_err(|error| error.to_string())?;
        let answer = answer.await.map_err(|_| "the browser is gone".to_owned())?;
        match answer.get("result") {
            Some(result) => Ok(result.clone()),
            None => Err(format!("{method}: {answer}")),
        }
    }

    /// Returns the events received since the last call.
    pub fn events(&self) -> Vec<Value> {
        self.inbox.events.take()
    }
}

impl Inbox {
    fn receive(&self, text: &str) {
        let message: Value = serde_json::from_str(text).expect("the browser sends JSON");
        let id = message["id"].as_u64();
        match id.and_then(|id| self.pending.borrow_mut().remove(&id)) {
            // Sending fails if the caller has timed out. The response is then simply dropped.
            Some(caller) => drop(caller.send(message)),
            None => self.events.borrow_mut().push(message),
        }
    }
}
