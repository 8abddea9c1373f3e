package io.swarmdns.ctl;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.swarmdns.proto.AdminGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// An admin service with fixed responses. A method without a response is unimplemented.
///
/// @param responses one section for each message: a line `--- METHOD`, and then the message in the
///   text format of protobuf
record CannedAdminService(String responses) implements BindableService {
  @Override
  public ServerServiceDefinition bindService() {
    var service = ServerServiceDefinition.builder(AdminGrpc.SERVICE_NAME);
    AdminGrpc.getServiceDescriptor().getMethods().forEach(method -> add(service, method));
    return service.build();
  }

  private <Q, R> void add(ServerServiceDefinition.Builder service, MethodDescriptor<Q, R> method) {
    var messages = new ArrayList<R>();
    for (var section : responses.split("(?m)^--- ", -1)) {
      var nameAndText = section.split("\n", 2);
      if (nameAndText[0].equals(method.getBareMethodName())) {
        messages.add(parse(method, nameAndText[1]));
      }
    }
    if (!messages.isEmpty()) {
      service.addMethod(method, (call, _) -> respond(call, messages));
    }
  }

  private static <R> R parse(MethodDescriptor<?, R> method, String text) {
    var marshaller = (PrototypeMarshaller<R>) method.getResponseMarshaller();
    var builder =
        ((Message) Objects.requireNonNull(marshaller.getMessagePrototype())).newBuilderForType();
    try {
      TextFormat.merge(text, builder);
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException("invalid response of " + method.getBareMethodName(), e);
    }
    return marshaller.getMessageClass().cast(builder.build());
  }

  private static <Q, R> ServerCall.Listener<Q> respond(ServerCall<Q, R> call, List<R> messages) {
    call.request(Integer.MAX_VALUE);
    return new ServerCall.Listener<>() {
      @Override
      public void onHalfClose() {
        call.sendHeaders(new Metadata());
        messages.forEach(call::sendMessage);
        call.close(Status.OK, new Metadata());
      }
    };
  }
}
